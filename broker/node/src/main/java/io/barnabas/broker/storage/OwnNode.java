package io.barnabas.broker.storage;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.log.directory.MetaPropertiesBackup;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.zookeeper.Admission;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies this node: the one of the configuration, and where that leaves it open, the one whose
 * the log directories are.
 */
public final class OwnNode {
  private static final Logger log = LoggerFactory.getLogger(OwnNode.class);

  private OwnNode() {}

  /** Gives the configuration with the node id that counts. */
  public static CompletionStage<BrokerConfig> identify(BrokerConfig config, Shard home) {
    List<Path> logDirs = config.storage().logDirs().stream().map(Path::of).toList();
    return home.disk()
        .lane(logDirs.hashCode())
        .submit(
            volume ->
                owner(volume, restored(volume, logDirs, config))
                    .map(found -> withNodeOf(config, found))
                    .orElseGet(() -> numbered(config)));
  }

  private static List<Path> restored(Volume volume, List<Path> logDirs, BrokerConfig config) {
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    for (Path logDir :
        Stream.concat(logDirs.stream(), Stream.of(metadataDir)).distinct().toList()) {
      try {
        new MetaPropertiesBackup(volume, logDir)
            .restoreIf(
                copy -> !config.namesNode() || copy.nodeId() == config.nodeId(), metadataDir);
      } catch (IOException e) {
        log.debug("{} can't be compared with its backup", logDir, e);
      }
    }
    return logDirs;
  }

  /** ZooKeeper gives an id to a new broker that has none. Blocking. */
  private static BrokerConfig numbered(BrokerConfig config) {
    return config
        .cluster()
        .lastReservedId()
        .filter(_ -> !config.namesNode())
        .map(
            last ->
                last
                    + Admission.ask(
                        config.cluster().zooKeeper().orElseThrow(), Admission::nextBrokerNumber))
        .map(config::withNodeId)
        .orElse(config);
  }

  /** A directory that can't be read is none of this one's business: opening it will fail. */
  private static Optional<MetaProperties> owner(Volume volume, List<Path> logDirs) {
    for (Path logDir : logDirs) {
      try {
        Optional<MetaProperties> owner = MetaProperties.read(volume, logDir);
        if (owner.isPresent()) {
          return owner;
        }
      } catch (IOException e) {
        log.debug("Whose {} is can't be read", logDir, e);
      }
    }
    return Optional.empty();
  }

  private static BrokerConfig withNodeOf(BrokerConfig config, MetaProperties owner) {
    if (config.namesNode() || owner.nodeId() == config.nodeId()) {
      return config;
    }
    log.info(
        "This is node {}, as {} says; the configuration sets no node.id",
        owner.nodeId(),
        MetaProperties.FILE_NAME);
    return config.withNodeId(owner.nodeId());
  }
}
