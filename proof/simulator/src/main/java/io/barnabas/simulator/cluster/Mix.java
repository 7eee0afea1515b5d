package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.config.PropertiesText;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.simulated.SeededRandomness;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The features and faults of one cluster in the mixed simulation. Each seed omits many, because
 * they can mask each other (swarm testing).
 *
 * @param troubles the faults that may hit any node at any time
 * @param diskFaults the faults of a single disk; the cluster recovers between them
 * @param accidents the accidents that follow, each on a healthy cluster
 */
public record Mix(
    ClusterShape shape,
    Set<Feature> features,
    List<Troubles.Kind> troubles,
    List<BadDisk.Kind> diskFaults,
    List<Accident.Kind> accidents,
    Tiering tiering) {
  public enum Feature {
    TRANSACTIONS,
    STALE_MARKERS,
    GROUPS,
    COMPACTION,
    RETENTION,
    REASSIGNMENT,
    /** The metadata log has a directory of its own, which does not fail with the data. */
    SEPARATE_METADATA,
    SHARES,
    /** Has no effect without {@link #SHARES}. */
    DEAD_LETTERS,
    DELETE_RECORDS,
    /** Each broker has two log directories, and logs are moved between them. */
    LOG_DIRECTORIES,
    BALANCER
  }

  /** The features that belong to the applications, and move with them to another cluster. */
  private static final Set<Feature> OF_APPLICATIONS =
      EnumSet.complementOf(
          EnumSet.of(
              Feature.REASSIGNMENT,
              Feature.SEPARATE_METADATA,
              Feature.LOG_DIRECTORIES,
              Feature.BALANCER));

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
          balancer.interval.ms=300
          """,
          List.of());

  public static Mix of(long seed, boolean isTiered) {
    SeededRandomness chance = new SeededRandomness(seed).fork();
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(it -> chance.chance(it == Feature.BALANCER ? 750 : 500));
    boolean isCombined = chance.chance(600);
    // A drain needs a fourth broker.
    int brokers = chance.chance(features.contains(Feature.BALANCER) ? 800 : 100) ? 4 : 3;
    ClusterShape shape =
        new ClusterShape(isCombined ? 3 : 1, brokers, isCombined, chance.chance(400), 2);
    List<Troubles.Kind> troubles = new ArrayList<>(List.of(Troubles.Kind.values()));
    troubles.removeAll(
        List.of(Troubles.Kind.FULL_DISK, Troubles.Kind.LOST_DISK, Troubles.Kind.FAILED_WRITE));
    int leftOutPerMille = chance.chance(200) ? 1_000 : 600;
    troubles.removeIf(_ -> chance.chance(leftOutPerMille));
    List<BadDisk.Kind> diskFaults =
        Stream.generate(() -> BadDisk.Kind.any(chance)).limit(chance.chance(150) ? 2 : 1).toList();
    List<Accident.Kind> accidents =
        Stream.generate(() -> chance.oneOf(List.of(Accident.Kind.values())))
            .limit(chance.chance(550) ? 0 : chance.chance(150) ? 2 : 1)
            .toList();
    accidents.forEach(it -> features.addAll(it.needs()));
    return new Mix(
        shape,
        features,
        troubles,
        diskFaults,
        accidents,
        isTiered ? Tiering.any(chance) : Tiering.NONE);
  }

  /** Adapts this mix for the second cluster, which takes over the first cluster's applications. */
  public Mix after(Mix first) {
    Set<Feature> all = EnumSet.allOf(Feature.class);
    all.removeIf(it -> !(OF_APPLICATIONS.contains(it) ? first : this).has(it));
    return new Mix(shape.at(1), all, troubles, diskFaults, accidents, tiering);
  }

  /** Rolls segments less often, so that a long run does not create too many. */
  public Mix withLongSegments() {
    Map<String, String> settings = new TreeMap<>(tiering.topicSettings());
    settings.replace("segment.ms", "800");
    return new Mix(
        shape,
        features,
        troubles,
        diskFaults,
        accidents,
        new Tiering(tiering.options(), settings, tiering.taskIntervalMs(), tiering.windowMs()));
  }

  public Mix withoutClockJumps() {
    return new Mix(
        shape,
        features,
        troubles.stream().filter(it -> it != Troubles.Kind.CLOCK_JUMP).toList(),
        diskFaults,
        accidents.stream().filter(it -> it != Accident.Kind.CLOCK_JUMP).toList(),
        tiering);
  }

  /**
   * Adapts this mix for scheduled messages: drops the applications that no accident needs, and
   * enables the cleaner, and backup if there is a bucket.
   */
  public Mix forSchedules() {
    Set<Feature> kept = EnumSet.allOf(Feature.class);
    kept.removeIf(it -> !has(it) || OF_APPLICATIONS.contains(it));
    accidents.forEach(it -> kept.addAll(it.needs()));
    kept.add(Feature.COMPACTION);
    Set<Tiering.Option> options = EnumSet.of(Tiering.Option.BACKUP);
    options.addAll(tiering.options());
    return new Mix(
        shape,
        kept,
        troubles,
        diskFaults,
        accidents,
        tiering.isOn()
            ? new Tiering(
                options, tiering.topicSettings(), tiering.taskIntervalMs(), tiering.windowMs())
            : tiering);
  }

  /** Returns the same cluster and features, with this accident as the only fault. */
  Mix withOnly(Accident.Kind accident) {
    Set<Feature> all = new TreeSet<>(features);
    all.addAll(accident.needs());
    return new Mix(shape, all, List.of(), List.of(), List.of(accident), tiering);
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  public boolean hasBackup() {
    return tiering.has(Tiering.Option.BACKUP);
  }

  /** Whether a partition with one replica is neither damaged nor moved to another broker. */
  public boolean sparesSingleReplicas() {
    return diskFaults.stream().allMatch(BadDisk.Kind.NONE::equals)
        && accidents.isEmpty()
        && !has(Feature.BALANCER);
  }

  boolean hasClockJumps() {
    return troubles.contains(Troubles.Kind.CLOCK_JUMP)
        || accidents.contains(Accident.Kind.CLOCK_JUMP);
  }

  public boolean canDrain() {
    return has(Feature.BALANCER) && shape.brokers() > 3;
  }

  /** The names of the features that take effect. */
  public List<String> featureNames() {
    List<Object> names = new ArrayList<>(features);
    if (!has(Feature.SHARES)) {
      names.remove(Feature.DEAD_LETTERS);
    }
    if (!has(Feature.TRANSACTIONS)) {
      names.remove(Feature.STALE_MARKERS);
    }
    if (tiering.tiersTopics()) {
      names.add("TIERING");
    }
    names.addAll(tiering.options());
    return names.stream().map(Object::toString).toList();
  }

  public List<String> faultNames() {
    return Stream.of(
            troubles.stream().map(it -> "fault " + it),
            diskFaults.stream().filter(it -> it != BadDisk.Kind.NONE).map(it -> "disk " + it),
            accidents.stream().map(it -> "accident " + it))
        .flatMap(it -> it)
        .toList();
  }

  public List<Path> dataDirectories() {
    int first = has(Feature.SEPARATE_METADATA) ? 1 : 0;
    return ClusterNode.DIRECTORIES.subList(first, first + (has(Feature.LOG_DIRECTORIES) ? 2 : 1));
  }

  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(SETTINGS);
    settings.put(
        "log.dirs",
        dataDirectories().stream().map(Path::toString).collect(Collectors.joining(",")));
    settings.put("balancer.enable", Boolean.toString(has(Feature.BALANCER)));
    settings.put("metadata.log.dir", ClusterNode.ROOT.toString());
    settings.put("log.cleaner.enable", Boolean.toString(has(Feature.COMPACTION)));
    settings.put("group.consumer.session.timeout.ms", Integer.toString(GroupWorkload.SESSION_MS));
    settings.putAll(ShareWorkload.SETTINGS);
    settings.putAll(tiering.brokerSettings());
    boolean areAllSlow = accidents.contains(Accident.Kind.ALL_BROKERS_SLOW);
    boolean isAnySlow = areAllSlow || accidents.contains(Accident.Kind.ONE_SLOW_BROKER);
    if (isAnySlow) {
      // With the short timeouts, a slow disk would be mistaken for a lagging replica or a hung
      // disk.
      settings.put("replica.lag.time.max.ms", "16000");
      settings.put("log.disk.timeout.ms", areAllSlow ? "8000" : "4000");
    }
    if (isAnySlow || accidents.contains(Accident.Kind.CLONED_NODE)) {
      // Use the default session timeout. A broker holds its id only for a session, and an election
      // outlasts the simulation's short session.
      settings.put("broker.session.timeout.ms", "");
      settings.put("broker.heartbeat.interval.ms", "");
    }
    return settings;
  }

  /** The topics that applications write to. */
  public List<CreatableTopic> topics(boolean compactsTransactions) {
    List<CreatableTopic> topics = new ArrayList<>();
    int retentionBytes = has(Feature.RETENTION) ? RetentionTracker.RETENTION_BYTES : -1;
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
              has(Feature.COMPACTION) && compactsTransactions ? "compact" : "delete"));
    }
    return topics;
  }

  /** The topics that each cluster creates for itself. */
  public List<CreatableTopic> localTopics() {
    List<CreatableTopic> topics = new ArrayList<>();
    if (has(Feature.SHARES) && has(Feature.DEAD_LETTERS)) {
      topics.add(
          topic(ShareWorkload.DEAD_LETTER_TOPIC, 1, "errors.deadletterqueue.group.enable", "true"));
    }
    return topics;
  }

  /** The internal topics that the enabled features need. */
  public List<String> internalTopics() {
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

  /** Defines a topic, which is tiered if the mix has tiering and the topic is not compacted. */
  public CreatableTopic topic(String name, int partitions, String setting, String value) {
    Map<String, String> configs =
        new TreeMap<>(value.equals("compact") ? Map.of() : tiering.topicSettings());
    configs.put(setting, value);
    return topic(name, partitions, configs);
  }

  public static CreatableTopic topic(String name, int partitions, Map<String, String> configs) {
    return new CreatableTopic()
        .name(name)
        .numPartitions(partitions)
        .replicationFactor((short) 3)
        .configs(
            configs.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                .toList());
  }
}
