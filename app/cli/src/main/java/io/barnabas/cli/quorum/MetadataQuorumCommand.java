package io.barnabas.cli.quorum;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-metadata-quorum.sh. */
@Command(
    name = "kafka-metadata-quorum.sh",
    sortOptions = false,
    customSynopsis = "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT ACTION [OPTION]...",
    description = "Shows the controllers, and adds and removes them.",
    footer = {
      "",
      "Example:",
      "  kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --status"
    })
public final class MetadataQuorumCommand implements Callable<Integer> {
  @Mixin final NodeConnection connection = new NodeConnection();

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description =
          "A properties file with settings for the client; for add-controller, the"
              + " server.properties of the controller.")
  @Nullable Path config;

  private MetadataQuorumCommand() {}

  /** The command with its actions. */
  public static CommandLine create(Console console) {
    MetadataQuorumCommand quorum = new MetadataQuorumCommand();
    return new CommandLine(quorum)
        .addSubcommand(new DescribeAction(console, quorum))
        .addSubcommand(new AddControllerAction(console, quorum))
        .addSubcommand(new RemoveControllerAction(console, quorum));
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(MetadataQuorumCommand::create, arguments);
  }

  @Override
  public Integer call() {
    throw new UsageException("say what to do: describe, add-controller or remove-controller");
  }
}
