package io.barnabas.broker.takeover;

import io.barnabas.broker.storage.DirectoryOwner;
import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.environment.Volume;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.zookeeper.Admission;
import io.barnabas.zookeeper.Survey;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a node's log directories and its ZooKeeper belong together, before either is
 * changed.
 */
public final class ZooKeeperCluster {
  private static final Logger log = LoggerFactory.getLogger(ZooKeeperCluster.class);

  private final BrokerConfig config;
  private final ZooKeeperSettings settings;
  private final Map<Path, MetaProperties> owners = new LinkedHashMap<>();

  /**
   * Reads whose the directories are. Blocking.
   *
   * @throws ForeignDirectoryException if one is of a cluster without ZooKeeper
   */
  public ZooKeeperCluster(Volume volume, BrokerConfig config) {
    this.config = config;
    this.settings = config.cluster().zooKeeper().orElseThrow();
    for (String name : config.storage().logDirs()) {
      Path logDir = Path.of(name);
      try {
        MetaProperties.read(volume, logDir).ifPresent(owner -> owners.put(logDir, owner));
      } catch (IOException e) {
        log.debug("Whose {} is can't be read; opening it will fail too", logDir, e);
      }
    }
    owners.forEach(
        (logDir, owner) -> DirectoryOwner.checkMode(logDir, owner, MetaProperties.WITH_ZOOKEEPER));
  }

  /** Waits for ZooKeeper, and returns the cluster's id. The first broker makes one. Blocking. */
  public String join(Uuid proposed) {
    return Admission.ask(
        settings,
        znodes -> {
          Optional<String> known = existingId(znodes);
          if (known.isPresent()
              && owners.values().stream().anyMatch(it -> it.directoryId().isEmpty())) {
            review(Survey.of(znodes, known.get(), config));
          }
          return known.orElseGet(() -> Admission.found(znodes, proposed.toString()));
        });
  }

  /**
   * The id that ZooKeeper has; empty where it is new, and the directories too. Blocking.
   *
   * @throws ForeignDirectoryException if a directory is of another cluster
   */
  public Optional<String> existingId(Znodes znodes) {
    Optional<String> found = Admission.clusterId(znodes);
    owners.forEach(
        (logDir, owner) -> {
          // Kafka before 2.4 does not name the cluster in the file.
          if (found.isEmpty() || !owner.clusterId().or(() -> found).equals(found)) {
            throw new ForeignDirectoryException(
                "%s belongs to %s, and ZooKeeper at %s has %s: correct zookeeper.connect and its chroot, or set log.dirs to another folder"
                    .formatted(
                        logDir.resolve(MetaProperties.FILE_NAME),
                        owner.clusterId().map(id -> "cluster " + id).orElse("a cluster"),
                        settings,
                        found.map(id -> "cluster " + id).orElse("none")));
          }
        });
    return found;
  }

  /** Reads the metadata of a cluster whose directories this node has. Blocking. */
  ClusterImage image() {
    try (Znodes znodes = Znodes.visit(settings)) {
      return Survey.of(znodes, existingId(znodes).orElseThrow(), config).image();
    }
  }

  /** Kafka would list the claim, and older clients fail on its resource type. Blocking. */
  public void dropSchemasClaim() {
    try (Znodes znodes = Znodes.visit(settings)) {
      ClusterZnodes.deleteAcls(znodes, SchemasClaim.ACL.resource());
    }
  }

  /** A directory without an id was Kafka's until now. */
  private static void review(Survey survey) {
    for (Finding finding : survey.findings()) {
      switch (finding.weight()) {
        case KEPT -> log.warn("Kept: {}", finding.text());
        case LEFT_BEHIND -> log.warn("Left in ZooKeeper: {}", finding.text());
        case REFUSED ->
            throw new TakeoverRefusedException(
                "Kafka's cluster can't be taken over: "
                    + finding.text()
                    + ". Nothing was changed.");
      }
    }
  }
}
