package io.barnabas.cli.metadata;

import io.barnabas.cli.Console;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.metadata.takeover.MetadataCopy;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas metadata export}. */
@Command(
    name = "export",
    description = {
      "Print the metadata that a node has on its disk, as JSON. The node may be a broker or a controller, Kafka's or ours, running or not.",
      "The output has the hashed passwords of users, and secrets that were set as configs."
    })
final class ExportCommand implements Runnable {
  private final Console console;

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The node's server.properties. Required.")
  private Path config = Path.of("");

  ExportCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    MetadataFolder folder = new MetadataFolder(ServerConfigFile.read(config));
    try {
      MetadataCopy copy =
          folder
              .read()
              .orElseThrow(() -> new ClientException("there is no metadata log " + folder.path()));
      MetadataFile.write(copy, console.out());
      if (console.out().checkError()) {
        throw new ClientException("the output could not be written whole");
      }
      console
          .err()
          .printf(
              "Exported %d topics and %d brokers, as of epoch %d, offset %d.%n",
              copy.image().topics().size(),
              copy.image().brokers().size(),
              copy.epoch(),
              copy.endOffset());
    } catch (IOException | MetadataStoreException | MetadataReplayException e) {
      throw new ClientException("can't read " + folder.path() + ": " + e.getMessage(), e);
    }
  }
}
