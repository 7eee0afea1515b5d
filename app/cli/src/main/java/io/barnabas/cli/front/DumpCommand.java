package io.barnabas.cli.front;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.windows.JvmCommands;
import io.barnabas.client.ClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas dump}: finds the broker's process, and runs {@code jcmd} on it. */
@Command(
    name = "dump",
    sortOptions = false,
    description = {
      "Take a thread dump or a heap dump of the broker that runs from this installation.",
      "",
      "Run it as the broker's user, or as root. A heap dump pauses the broker, and holds its"
          + " passwords and keys."
    },
    footer = {"", "Examples:", "  barnabas dump threads", "  barnabas dump heap heap.hprof"})
final class DumpCommand implements Callable<Integer> {

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description = "threads, which are printed, or heap.")
  private String kind = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The new file for a heap dump, in a folder that the broker may write to.")
  private @Nullable Path file;

  @Option(
      names = "--pid",
      paramLabel = "PID",
      description = "The process, if several brokers run. It may be Connect or ZooKeeper too.")
  private @Nullable Long pid;

  DumpCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (kind.equals("threads") && file == null) {
      console.out().print(BrokerJvm.jcmd(BrokerJvm.find(pid), "Thread.print", "-l"));
    } else if (kind.equals("heap") && file != null) {
      dumpHeap(BrokerJvm.find(pid), file.toAbsolutePath().normalize());
    } else {
      throw new UsageException("say what to dump: threads, or heap FILE");
    }
    return 0;
  }

  private void dumpHeap(long process, Path target) throws IOException, InterruptedException {
    // Windows removes double quotes before jcmd sees them.
    String quote = JvmCommands.IS_WINDOWS ? "'" : "\"";
    String response = BrokerJvm.jcmd(process, "GC.heap_dump", quote + target + quote);
    if (!response.contains("Heap dump file created")) {
      throw new ClientException(
          "%s. Name a new file in a folder that the broker may write to, such as its log directory"
              .formatted(response.strip().lines().toList().getLast()));
    }
    // Under systemd, the broker has its own /tmp.
    Path visible =
        Files.notExists(target) ? Path.of("/proc/" + process + "/root" + target) : target;
    console.out().println("The heap dump is in " + visible);
  }
}
