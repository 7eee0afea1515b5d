package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.metadata.config.PropertiesText;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.group.GroupWorkload;
import io.barnabas.simulator.share.ShareWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one seed of the mixed simulation consists of. Each seed leaves much out, because features
 * and faults can mask each other (swarm testing).
 *
 * @param troubles what may happen to any node at any time
 * @param diskFaults what happens to one node's disk; the cluster heals before the next
 * @param accidents what happens after that, each to a healthy cluster
 */
record Mix(
    ClusterShape shape,
    Set<Feature> features,
    List<Troubles.Kind> troubles,
    List<BadDisk.Kind> diskFaults,
    List<Accident.Kind> accidents,
    Tiering tiering) {
  enum Feature {
    TRANSACTIONS,
    STALE_MARKERS,
    GROUPS,
    COMPACTION,
    RETENTION,
    REASSIGNMENT,
    /** The metadata log has a directory of its own, which does not fail with the data. */
    SEPARATE_METADATA,
    SHARES,
    /** Counts only with shares. */
    DEAD_LETTERS
  }

  /** Segments roll, and are compacted and deleted, within a few seconds. */
  private static final Map<String, String> SETTINGS =
      PropertiesText.parse(
          """
          log.roll.ms=800
          replica.fetch.wait.max.ms=250
          replica.lag.time.max.ms=450
          replica.socket.timeout.ms=600
          log.scrub.interval.ms=500
          log.disk.timeout.ms=2000
          log.index.interval.bytes=500
          log.segment.delete.delay.ms=100
          log.retention.check.interval.ms=400
          log.cleaner.backoff.ms=400
          log.cleaner.min.cleanable.ratio=0.1
          log.cleaner.dedupe.buffer.size=16384
          log.cleaner.io.buffer.size=8192
          log.flush.offset.checkpoint.interval.ms=700
          metadata.log.max.record.bytes.between.snapshots=6000
          transaction.abort.timed.out.transaction.cleanup.interval.ms=500
          group.consumer.migration.policy=bidirectional
          """,
          List.of());

  /** Every third seed has tiered storage. */
  static Mix of(long seed) {
    return of(seed, seed % 3 == 2);
  }

  static Mix of(long seed, boolean isTiered) {
    SeededRandomness chance = new SeededRandomness(seed).fork();
    boolean isCombined = chance.chance(600);
    ClusterShape shape =
        new ClusterShape(
            isCombined ? 3 : 1, chance.chance(200) ? 4 : 3, isCombined, chance.chance(400), 2);
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(_ -> chance.chance(500));
    List<Troubles.Kind> troubles = new ArrayList<>(List.of(Troubles.Kind.values()));
    troubles.removeAll(
        List.of(Troubles.Kind.FULL_DISK, Troubles.Kind.LOST_DISK, Troubles.Kind.FAILED_WRITE));
    int leftOutPerMille = chance.chance(200) ? 1_000 : 600;
    troubles.removeIf(_ -> chance.chance(leftOutPerMille));
    List<BadDisk.Kind> diskFaults =
        Stream.generate(() -> BadDisk.Kind.any(chance)).limit(chance.chance(150) ? 2 : 1).toList();
    List<Accident.Kind> accidents =
        chance.chance(500) ? List.of(chance.oneOf(List.of(Accident.Kind.values()))) : List.of();
    return new Mix(
        shape,
        features,
        troubles,
        diskFaults,
        accidents,
        isTiered
            ? Tiering.any(chance, !features.contains(Feature.SEPARATE_METADATA))
            : Tiering.NONE);
  }

  /** For one of several clusters, which has a cleaner, and neither a bucket nor accidents. */
  static Mix ofSite(long seed, int site) {
    Mix any = of(seed, false);
    Set<Feature> features = EnumSet.of(Feature.REASSIGNMENT, Feature.SEPARATE_METADATA);
    features.retainAll(any.features);
    features.add(Feature.COMPACTION);
    return new Mix(
        any.shape.at(site), features, any.troubles, any.diskFaults, List.of(), Tiering.NONE);
  }

  /** The same cluster and features, with nothing but one accident. */
  Mix withOnly(Accident.Kind accident) {
    return new Mix(shape, features, List.of(), List.of(), List.of(accident), tiering);
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  Path dataDirectory() {
    return has(Feature.SEPARATE_METADATA) ? ClusterNode.SECOND_DIRECTORY : ClusterNode.ROOT;
  }

  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(SETTINGS);
    settings.put("log.dirs", dataDirectory().toString());
    settings.put("metadata.log.dir", ClusterNode.ROOT.toString());
    settings.put("log.cleaner.enable", Boolean.toString(has(Feature.COMPACTION)));
    settings.put("group.consumer.session.timeout.ms", Integer.toString(GroupWorkload.SESSION_MS));
    settings.putAll(ShareWorkload.SETTINGS);
    settings.putAll(tiering.brokerSettings());
    if (accidents.contains(Accident.Kind.CLONED_NODE)) {
      // A broker holds its id for a session, and an election outlasts the simulation's short one.
      settings.put("broker.session.timeout.ms", "");
      settings.put("broker.heartbeat.interval.ms", "");
    }
    return settings;
  }

  /** The topics that clients create. */
  List<CreatableTopic> topics() {
    List<CreatableTopic> topics = new ArrayList<>();
    int retentionBytes = has(Feature.RETENTION) ? PlainWorkload.RETENTION_BYTES : -1;
    topics.add(
        topic(
            PlainWorkload.TOPIC,
            PlainWorkload.PARTITIONS,
            "retention.bytes",
            Integer.toString(retentionBytes)));
    if (has(Feature.COMPACTION)) {
      topics.add(topic(KeyedWorkload.TOPIC, 1, "cleanup.policy", "compact"));
    }
    if (has(Feature.TRANSACTIONS)) {
      topics.add(
          topic(
              TransactionWorkload.TOPIC,
              TransactionWorkload.PARTITIONS,
              "cleanup.policy",
              has(Feature.COMPACTION) ? "compact" : "delete"));
    }
    if (has(Feature.SHARES) && has(Feature.DEAD_LETTERS)) {
      topics.add(
          topic(ShareWorkload.DEAD_LETTER_TOPIC, 1, "errors.deadletterqueue.group.enable", "true"));
    }
    return topics;
  }

  /** The coordinators' topics that are needed. */
  List<String> internalTopics() {
    List<String> topics = new ArrayList<>();
    if (has(Feature.TRANSACTIONS)) {
      topics.add(InternalTopics.TRANSACTIONS);
    }
    if (has(Feature.SHARES)) {
      topics.add(InternalTopics.SHARE_STATE);
    }
    if (has(Feature.GROUPS) || !topics.isEmpty()) {
      topics.add(InternalTopics.OFFSETS);
    }
    return topics;
  }

  private CreatableTopic topic(String name, int partitions, String setting, String value) {
    Map<String, String> configs =
        new TreeMap<>(value.equals("compact") ? Map.of() : tiering.topicSettings());
    configs.put(setting, value);
    return new CreatableTopic()
        .name(name)
        .numPartitions(partitions)
        .replicationFactor((short) 3)
        .configs(
            configs.entrySet().stream()
                .map(it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                .toList());
  }
}
