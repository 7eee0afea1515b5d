package io.barnabas.cli.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogException;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.zookeeper.Admission;
import io.barnabas.zookeeper.MetadataMove;
import io.barnabas.zookeeper.Survey;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Does one node's part when the metadata move. The version in {@code meta.properties} says in which
 * mode a directory can be started, so it is changed when all else is there.
 */
final class StoppedNode {
  private final Volume volume;
  private final BrokerConfig config;
  private final MetadataFolder folder;
  private final Map<Path, Optional<MetaProperties>> owners = new LinkedHashMap<>();
  private final int nodeId;

  /**
   * @throws LogException if a broker is running on a directory
   */
  StoppedNode(Volume volume, BrokerConfig config) throws IOException {
    this.volume = volume;
    this.config = config;
    this.folder = new MetadataFolder(config);
    for (String name : config.storage().logDirs()) {
      Path logDir = Path.of(name);
      owners.put(
          logDir,
          volume.exists(logDir)
              ? DirectorySummary.read(volume, logDir).metaProperties()
              : Optional.empty());
    }
    this.nodeId = known().map(MetaProperties::nodeId).findFirst().orElse(config.nodeId());
    if ((config.namesNode() || config.cluster().isQuorum()) && nodeId != config.nodeId()) {
      throw new ClientException(
          "the log directories belong to node %d: set node.id=%d".formatted(nodeId, nodeId));
    }
  }

  private Stream<MetaProperties> known() {
    return owners.values().stream().flatMap(Optional::stream);
  }

  private Optional<String> clusterId() {
    return known().flatMap(it -> it.clusterId().stream()).findFirst();
  }

  private boolean isAllOf(int version) {
    return known().findAny().isPresent() && known().allMatch(it -> it.version() == version);
  }

  /** Returns what to tell the operator. */
  String moveFrom(Znodes znodes) throws IOException {
    if (isAllOf(MetaProperties.WITH_LOG)) {
      return "Node %d runs without ZooKeeper already. Nothing was changed.".formatted(nodeId);
    }
    String found =
        Admission.clusterId(znodes)
            .orElseThrow(
                () ->
                    new ClientException(
                        "this ZooKeeper has no cluster: correct its address or chroot"));
    MetadataMove move = new MetadataMove(znodes, clusterId().orElse(found));
    if (config.cluster().isAlone()) {
      requireOnlyBroker(Survey.of(znodes, found, config).image());
    }
    ClusterImage image = move.out(config);
    // A voter is known by the id of its directory, which an old Kafka has not given it.
    label(MetaProperties.WITH_ZOOKEEPER, found);
    String outcome = beginLog(image);
    label(MetaProperties.WITH_LOG, found);
    return "Node %d %s. Do the same on all other nodes, then start them."
        .formatted(nodeId, outcome);
  }

  private void requireOnlyBroker(ClusterImage image) {
    if (!image.topics().all().stream()
        .flatMap(it -> it.partitions().stream())
        .allMatch(it -> it.replicas().equals(List.of(nodeId)))) {
      throw new ClientException(
          "other brokers have replicas too: the configuration needs process.roles and controller.quorum.voters");
    }
  }

  private String beginLog(ClusterImage image) throws IOException {
    boolean isOnlyVoter = folder.isOnlyVoter(false);
    if (folder.fetches(isOnlyVoter)) {
      folder.replaceBy(folder.prepareEmpty());
      return "will fetch the metadata from the controller that has only itself in controller.quorum.bootstrap.servers";
    }
    folder.replaceBy(folder.prepare(new MetadataCopy(image, 1), isOnlyVoter));
    return "has the metadata of %d topics".formatted(image.topics().size());
  }

  /** Returns what to tell the operator. */
  String moveTo(Znodes znodes) throws IOException {
    if (isAllOf(MetaProperties.WITH_ZOOKEEPER)) {
      return "Node %d runs with ZooKeeper already. Nothing was changed.".formatted(nodeId);
    }
    String clusterId =
        clusterId()
            .orElseThrow(() -> new ClientException(owners.keySet() + " belongs to no cluster"));
    MetadataCopy log =
        folder.read().orElseThrow(() -> new ClientException("there is no " + folder.path()));
    Set<Integer> voters = config.cluster().isAlone() ? Set.of(nodeId) : folder.controllers();
    boolean isComplete =
        new MetadataMove(znodes, clusterId)
            .in(new MetadataMove.Copy(nodeId, log.image(), log.epoch(), voters));
    label(MetaProperties.WITH_ZOOKEEPER, clusterId);
    folder.retire();
    return "Node %d is ready for zookeeper.connect. ZooKeeper %s. Do the same on all other nodes, then start the brokers."
        .formatted(
            nodeId,
            isComplete
                ? "has all metadata"
                : "waits for most of the controllers " + new TreeSet<>(voters));
  }

  private void label(int version, String clusterId) throws IOException {
    for (Map.Entry<Path, Optional<MetaProperties>> owner : owners.entrySet()) {
      volume.createDirectories(owner.getKey());
      MetaProperties label =
          new MetaProperties(
              version,
              Optional.of(clusterId),
              nodeId,
              owner
                  .getValue()
                  .flatMap(MetaProperties::directoryId)
                  .or(() -> Optional.of(Uuid.random(UUID::randomUUID))));
      owner.setValue(Optional.of(label));
      volume.replace(owner.getKey().resolve(MetaProperties.FILE_NAME), label.encode());
    }
  }
}
