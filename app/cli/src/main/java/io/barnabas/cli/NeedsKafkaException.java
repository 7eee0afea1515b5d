package io.barnabas.cli;

import io.barnabas.cli.windows.JvmCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Thrown when a command needs a class written against Kafka's interfaces. An installed Barnabas
 * then reruns the whole command with Apache Kafka's tool, so throw this before reading input or
 * printing output.
 */
public final class NeedsKafkaException extends UsageException {
  private final String mainClass;

  /**
   * @param program the main class of Kafka's tool, relative to {@code org.apache.kafka.tools}
   */
  public NeedsKafkaException(String message, String program) {
    super(message);
    this.mainClass = "org.apache.kafka.tools." + program;
  }

  /** Runs the program on this process's streams, and returns its exit code. */
  int handOver(Path home, List<String> arguments) throws IOException {
    Process program = command(home, arguments).inheritIO().start();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  program.destroy();
                  var _ = program.onExit().join();
                }));
    return program.onExit().join().exitValue();
  }

  private ProcessBuilder command(Path home, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(mainClass));
    command.addAll(arguments);
    if (JvmCommands.IS_WINDOWS) {
      return JvmCommands.of(home).apache(command);
    }
    command.addAll(0, List.of(home.resolve("bin/kafka-run-class.sh").toString(), "-apache"));
    ProcessBuilder builder = new ProcessBuilder(command);
    // bin/launch has put our native libraries first, and Kafka's jars need other versions.
    builder
        .environment()
        .computeIfPresent("LD_LIBRARY_PATH", (_, path) -> path.replaceFirst("^[^:]*:?", ""));
    return builder;
  }
}
