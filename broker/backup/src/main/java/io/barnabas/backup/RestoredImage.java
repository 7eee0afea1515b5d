package io.barnabas.backup;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.SchemaIdGaps;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.remotelog.BucketOwner;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Builds a restored cluster's metadata from the old cluster's, omitting everything that refers to a
 * specific node.
 */
final class RestoredImage {
  /** Assumed to exceed the number of producer ids allocated since the last metadata copy. */
  private static final long PRODUCER_ID_GAP = 100_000_000;

  private final ImageDelta delta;
  private final List<ReplicaSpread.Place> brokers;
  private final Consumer<String> out;
  private final Map<String, String> lostDefaults;
  private final Map<String, String> defaults;
  private int placed;

  RestoredImage(
      MetadataCopies.Copy copy,
      BrokerConfig config,
      ClusterRestore.Target target,
      BucketOwner owner,
      Consumer<String> out) {
    this.out = out;
    brokers = target.brokers().isEmpty() ? brokersOf(copy.image()) : target.brokers();
    delta = new ImageDelta(ClusterImage.empty(target.clusterId()));
    ClusterImage old = copy.image();
    old.forEachRecord(
        record -> {
          if (isKept(record)) {
            delta.replay(record);
          }
        });
    new BucketClaim(owner.id(), owner.generation(), 0).records().forEach(delta::replay);
    long restores = owner.generation() - BucketClaim.of(old).generation();
    delta.replay(
        new ProducerIdsRecord()
            .brokerId(-1)
            .nextProducerId(old.nextProducerId() + restores * PRODUCER_ID_GAP));
    defaults =
        config
            .withDynamic(Map.of(), old.configs(ConfigResource.ALL_BROKERS))
            .backup()
            .retentionDefaults();
    lostDefaults = new TreeMap<>(copy.settings());
    lostDefaults.entrySet().removeAll(defaults.entrySet());
    if (!lostDefaults.isEmpty()) {
      out.accept(
          "This node's defaults differ from the old cluster's, so the old defaults are set as topic configs: "
              + lostDefaults);
    }
  }

  private boolean isKept(Message record) {
    if (record instanceof ConfigRecord config) {
      if (config.resourceType() == ConfigResource.Type.BROKER.id()
          && !config.resourceName().isEmpty()) {
        out.accept("Not restored: %s of broker %s".formatted(config.name(), config.resourceName()));
        return false;
      }
      return config.resourceType() != ConfigResource.Type.TOPIC.id()
          && !List.of(ClusterState.DRAINING.name(), ClusterState.BALANCED.name())
              .contains(config.name());
    }
    return !(record instanceof RegisterBrokerRecord
        || record instanceof RegisterControllerRecord
        || record instanceof TopicRecord
        || record instanceof PartitionRecord);
  }

  void add(SavedTopic topic, int epoch, long nowMs, long restoredBytes) {
    delta.replay(new TopicRecord().name(topic.name()).topicId(topic.id()));
    Map<String, String> configs = new TreeMap<>(lostDefaults);
    configs.putAll(topic.configs());
    RetentionHold.addTo(configs, defaults, nowMs, restoredBytes);

    ConfigResource.ofTopic(topic.name()).changes(Map.of(), configs).forEach(delta::replay);
    int factor =
        topic.replicas() < 0 ? Math.min(3, brokers.size()) : topic.replicasOn(brokers.size(), out);
    int number = 0;
    for (List<Integer> replicas :
        ReplicaSpread.over(brokers, topic.partitions(), factor, placed % brokers.size())) {
      delta.replay(
          new RestoredTopic(topic.id(), epoch)
              .begin(
                  new PartitionRecord()
                      .partitionId(number++)
                      .replicas(replicas)
                      .leader(replicas.getFirst())
                      .directories(Collections.nCopies(factor, ReplicaSet.MIGRATING_DIRECTORY))));
    }
    placed += topic.partitions();
  }

  /**
   * A restored {@code _schemas} ends with failover markers. Without that topic, a gap replaces
   * them.
   */
  ClusterImage build(long nowMs) {
    ClusterImage image = delta.apply();
    if (image.topics().find(SchemasTopic.NAME) != null) {
      return image;
    }
    ImageDelta gap = new ImageDelta(image);
    gap.replay(SchemaIdGaps.add(image, nowMs));
    return gap.apply();
  }

  /**
   * Returns as many placeholder brokers as hosted replicas in the old cluster, and at least one.
   */
  private static List<ReplicaSpread.Place> brokersOf(ClusterImage old) {
    long count =
        old.topics().all().stream()
            .flatMap(topic -> topic.partitions().stream())
            .flatMap(partition -> partition.replicas().stream())
            .distinct()
            .count();
    return IntStream.range(0, (int) Math.max(1, count))
        .mapToObj(id -> new ReplicaSpread.Place(id, null))
        .toList();
  }
}
