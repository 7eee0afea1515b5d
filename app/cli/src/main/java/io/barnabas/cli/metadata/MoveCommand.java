package io.barnabas.cli.metadata;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.LogException;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Moves the metadata of a stopped cluster from ZooKeeper to Kafka's Raft, or back. */
@Command(
    name = "move",
    sortOptions = false,
    description = {
      "Move a cluster's metadata from ZooKeeper to controllers of its own (KRaft), or back. The partitions' logs are not touched.",
      "",
      "Stop all nodes, and leave ZooKeeper running. Run this on every node, one after the other. Then start them. A run that broke off can be repeated."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas metadata move --from-zookeeper localhost:2181/kafka --config config/kraft.properties",
      "  barnabas metadata move --to-zookeeper localhost:2181/kafka --config config/kraft.properties"
    })
final class MoveCommand implements Callable<Integer> {
  private final Console console;

  @Option(names = "--from-zookeeper", paramLabel = "ADDRESS", description = "Leave this ZooKeeper.")
  private @Nullable String from;

  @Option(names = "--to-zookeeper", paramLabel = "ADDRESS", description = "Go to this ZooKeeper.")
  private @Nullable String to;

  @Option(
      names = {"--config", "-c"},
      required = true,
      paramLabel = "FILE",
      description = "In both directions: the node's configuration without ZooKeeper.")
  private Path file = Path.of("");

  MoveCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    String address = from == null ? to : from;
    if (address == null || (from != null && to != null)) {
      throw new UsageException("say either --from-zookeeper or --to-zookeeper");
    }
    try {
      BrokerConfig config = ServerConfigFile.read(file);
      if (config.cluster().zooKeeper().isPresent()) {
        throw new UsageException(
            file
                + " has zookeeper.connect: name the file by which the node runs without ZooKeeper");
      }
      StoppedNode node = new StoppedNode(new NioVolume(), config);
      try (Znodes znodes = Znodes.visit(config.cluster().zooKeeperAt(address))) {
        console.out().println(from == null ? node.moveTo(znodes) : node.moveFrom(znodes));
      }
      return 0;
    } catch (InvalidConfigException | MetadataStoreException | LogException | IOException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }
}
