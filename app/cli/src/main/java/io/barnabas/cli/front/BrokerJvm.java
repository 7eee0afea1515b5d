package io.barnabas.cli.front;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.windows.JvmCommands;
import io.barnabas.cli.windows.RunningServers;
import io.barnabas.client.ClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the process of this installation's broker, and runs {@code jcmd} on it. */
final class BrokerJvm {
  /** Only the broker's start script passes this option. */
  private static final String OF_BROKER = " -Dbarnabas.logs.dir=";

  private BrokerJvm() {}

  /** Accepts only this installation's processes, because attaching sends a signal. */
  static long find(@Nullable Long named) throws IOException {
    String home = System.getProperty("barnabas.home", ".");
    List<Long> found =
        startedFrom(home, /* onlyBrokers= */ named == null)
            .filter(it -> named == null || it.pid() == named)
            .map(ProcessHandle::pid)
            .toList();
    if (found.isEmpty()) {
      throw new ClientException(
          "%s was started from %s. Run this command from the broker's installation, or in its container"
              .formatted(named == null ? "no running broker" : "no process " + named, home));
    }
    if (found.size() > 1) {
      throw new ClientException("several brokers run, as " + found + ". Choose one with --pid");
    }
    return found.getFirst();
  }

  /** On Windows, Java can't read another process's command line. */
  private static Stream<ProcessHandle> startedFrom(String home, boolean onlyBrokers)
      throws IOException {
    return JvmCommands.IS_WINDOWS
        ? RunningServers.startedFrom(Path.of(home), onlyBrokers).stream()
        : ProcessHandle.allProcesses()
            .filter(it -> has(it, " -Dbarnabas.home=" + home + " -cp "))
            .filter(it -> !onlyBrokers || has(it, OF_BROKER));
  }

  private static boolean has(ProcessHandle process, String option) {
    return process.info().commandLine().orElse("").contains(option);
  }

  /** Empty except on Linux. Java's own view ends after a page, which a class path fills. */
  static List<String> argumentsOf(long process) throws IOException {
    Path file = Path.of("/proc", Long.toString(process), "cmdline");
    return Files.isReadable(file)
        ? List.of(new String(Files.readAllBytes(file), UTF_8).split("\0", -1))
        : List.of();
  }

  static String jcmd(long process, String... command) throws IOException, InterruptedException {
    Path program = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    // It shares a container's memory with the broker.
    List<String> line =
        new ArrayList<>(
            List.of(program.toString(), "-J-Xmx64m", "-J-Xint", Long.toString(process)));
    line.addAll(List.of(command));
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process jcmd;
    try {
      jcmd = builder.start();
    } catch (IOException e) {
      throw new ClientException("can't run " + program + ". Use a whole JDK, which has it", e);
    }
    String output = new String(jcmd.getInputStream().readAllBytes(), UTF_8);
    if (jcmd.waitFor() != 0) {
      throw new ClientException(
          ("can't attach to process %1$d (%2$s). Run this as its user or as root. A read-only"
                  + " container needs --tmpfs /tmp. kill -QUIT %1$d prints the threads to the"
                  + " process's output in any case")
              .formatted(process, output.lines().limit(2).reduce("", (_, last) -> last)));
    }
    return output;
  }
}
