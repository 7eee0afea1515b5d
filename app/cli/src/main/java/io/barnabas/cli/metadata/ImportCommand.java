package io.barnabas.cli.metadata;

import io.barnabas.cli.Console;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.metadata.takeover.MetadataCopy;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas metadata import}. */
@Command(
    name = "import",
    sortOptions = false,
    description = {
      "Begin a new quorum from exported metadata. Stop all nodes, correct their settings, and run this on each of them with the same file. Then start them.",
      "The logs of partitions are not touched, and the former metadata log is kept."
    })
final class ImportCommand implements Runnable {
  private final Console console;

  @Parameters(paramLabel = "FILE", description = "What export has printed.")
  private Path file = Path.of("");

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The node's server.properties. Required.")
  private Path config = Path.of("");

  @Option(
      names = "--standalone",
      description =
          "Make this node the only voter; the others join it. For one node, where controller.quorum.voters is not set.")
  private boolean standalone;

  @Option(
      names = "--force",
      description =
          "Go on although this node knows more than the file. Topics made since are put aside, replicas moved here since are deleted, and a replica that has fallen behind since may lead.")
  private boolean force;

  ImportCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    BrokerConfig server = ServerConfigFile.read(config);

    MetadataFolder folder = new MetadataFolder(server);
    boolean isOnlyVoter = folder.isOnlyVoter(standalone);
    boolean fetches = folder.fetches(isOnlyVoter);
    MetadataCopy copy = MetadataFile.read(file);
    try {
      claim(server, folder, copy.image().clusterId());
      try (Closeable _ = folder.lock()) {
        requireNothingNewer(folder, copy);
        folder
            .replaceBy(
                fetches ? folder.prepareEmpty() : folder.prepare(copy.rescued(), isOnlyVoter))
            .ifPresent(kept -> console.out().println("The former metadata log is kept as " + kept));
      }
    } catch (IOException | UncheckedIOException e) {
      throw new ClientException("can't replace " + folder.path() + ": " + e, e);
    }
    console
        .out()
        .printf(
            "Node %d %s.%n",
            server.nodeId(),
            fetches
                ? "will fetch the metadata from the node that was given --standalone"
                : "has the metadata of " + copy.image().topics().size() + " topics");
  }

  /** A new machine is formatted for the cluster. */
  private void claim(BrokerConfig server, MetadataFolder folder, String clusterId)
      throws IOException {
    Optional<String> own = folder.clusterId();
    if (own.isEmpty()) {
      LogDirectories directories = new LogDirectories(server);
      directories.format(
          directories.paths().stream().filter(it -> !LogDirectories.isFormatted(it)).toList(),
          clusterId);
    } else if (!own.get().equals(clusterId)) {
      throw new ClientException(
          "%s is of cluster %s, and this node of cluster %s".formatted(file, clusterId, own.get()));
    }
  }

  /** What an earlier import has left does not count, so that a better file can follow it. */
  private void requireNothingNewer(MetadataFolder folder, MetadataCopy copy) throws IOException {
    try {
      MetadataCopy own = folder.read().orElse(copy);
      if (!force && own.isNewerThan(copy) && folder.hasSegments()) {
        throw new ClientException(
            "this node has newer metadata (epoch %d, offset %d) than %s (epoch %d, offset %d): export them here, and import those on all nodes"
                .formatted(own.epoch(), own.endOffset(), file, copy.epoch(), copy.endOffset()));
      }
    } catch (MetadataStoreException | MetadataReplayException e) {
      console
          .err()
          .println(
              "This node's own metadata can't be read, and are not compared: " + e.getMessage());
    }
  }
}
