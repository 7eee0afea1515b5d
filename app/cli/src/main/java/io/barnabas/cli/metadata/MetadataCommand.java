package io.barnabas.cli.metadata;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas metadata}. */
@Command(
    name = "metadata",
    description =
        "Save a cluster's metadata, move them from or to ZooKeeper, or rescue a cluster whose controllers are lost or have moved.",
    footer = {
      "",
      "Examples:",
      "  barnabas metadata export --config config/server.properties > metadata.json",
      "  barnabas metadata import --config config/server.properties metadata.json"
    })
public final class MetadataCommand implements Runnable {
  private MetadataCommand() {}

  /** The command with its actions. */
  public static CommandLine create(Console console) {
    return new CommandLine(new MetadataCommand())
        .addSubcommand(new ExportCommand(console))
        .addSubcommand(new ImportCommand(console))
        .addSubcommand(new MoveCommand(console));
  }

  @Override
  public void run() {
    throw new UsageException("say what to do: export, import or move");
  }
}
