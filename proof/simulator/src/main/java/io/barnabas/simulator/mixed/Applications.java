package io.barnabas.simulator.mixed;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.Value;
import io.barnabas.simulator.cluster.Mix;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.cluster.PipelineWorkload;
import io.barnabas.simulator.cluster.PlainWorkload;
import io.barnabas.simulator.cluster.SimulatedPartition;
import io.barnabas.simulator.cluster.StoredLog;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.group.GroupWorkload;
import io.barnabas.simulator.share.ShareWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The clients of one term. A term lasts from the start of the run or from a promotion until the
 * next promotion.
 */
final class Applications {
  static final String GROWING = "growing";
  static final String LATE = "late";
  static final Set<String> PLAIN = Set.of(PlainWorkload.TOPIC, GROWING, LATE);

  /** A group without members, which moves with the applications. */
  static final String BOOKMARKS = "bookmarks";

  private static final Partition KEYED = new Partition(KeyedWorkload.TOPIC, 0);

  private final Scene scene;
  private final SiteClient home;
  private final Mix mix;
  private final int term;
  private final boolean isMirrored;
  private final Map<Partition, PartitionHistory> histories = new LinkedHashMap<>();
  private final Map<Partition, Long> bookmarks = new LinkedHashMap<>();
  private final long firstKeyedOffset;
  private final PlainWorkload plain;
  private final Optional<KeyedWorkload> keyed;
  private final Optional<TransactionWorkload> transactions;
  private final Optional<GroupWorkload> group;
  private final Optional<ShareWorkload> shares;
  private final Optional<PipelineWorkload> pipeline;
  private final Optional<KeyedWorkload> erased;

  Applications(Scene scene, SiteClient home, int term, long producerId, boolean isMirrored) {
    this.scene = scene;
    this.home = home;
    this.term = term;
    this.isMirrored = isMirrored;
    mix = home.site().mix();
    SimulatedWorld world = scene.world();
    Watch watch = scene.watch();
    Routes routes = home.site().routes();
    plain = new PlainWorkload(home.site(), 100 * term, producerId, isMirrored);
    firstKeyedOffset = mix.has(Feature.COMPACTION) ? firstOffset(KEYED) : 0;
    keyed =
        with(
            Feature.COMPACTION,
            () ->
                new KeyedWorkload(
                    world, watch, routes, KeyedWorkload.TOPIC, producerId, firstKeyedOffset));
    List<Long> ends =
        partitionsOf(TransactionWorkload.TOPIC).stream().map(this::firstOffset).toList();
    transactions =
        with(
            Feature.TRANSACTIONS,
            () ->
                new TransactionWorkload(
                    world,
                    watch,
                    routes,
                    mix.has(Feature.STALE_MARKERS),
                    transactionalIds(term),
                    ends));
    TopicImage subscribed =
        Objects.requireNonNull(home.site().image().topics().find(PlainWorkload.TOPIC));
    group =
        with(
            Feature.GROUPS,
            () -> new GroupWorkload(world, watch, routes, subscribed, groupWithMembers()));
    shares =
        with(
            Feature.SHARES,
            () ->
                new ShareWorkload(
                    world, watch, routes, home.site().knowledge(), "queue" + term, queueTopics()));
    pipeline =
        Optional.of(home.site())
            .filter(_ -> mix.hasBackup() && !isMirrored)
            .map(PipelineWorkload::new);
    erased =
        pipeline
            .filter(_ -> mix.has(Feature.COMPACTION) && mix.sparesSingleReplicas())
            .map(_ -> createErased(producerId));
  }

  /**
   * Creates the topic whose tombstones expire. It has one replica because, as in Kafka, a lagging
   * follower may miss an expired tombstone.
   */
  private KeyedWorkload createErased(long producerId) {
    String topic = KeyedWorkload.ERASED_TOPIC;
    var settings =
        Map.of(
            "cleanup.policy",
            "compact",
            "min.insync.replicas",
            "1",
            "segment.ms",
            "200",
            "delete.retention.ms",
            scene.chance().oneOf(List.of("0", "300", "1000")));
    Predicate<ClusterImage> exists = image -> image.topics().find(topic) != null;
    home.change(
        7,
        new CreateTopicsRequest()
            .topics(List.of(Mix.topic(topic, 1, settings).replicationFactor((short) 1))),
        exists);
    home.site().awaitKnown(exists, topic + " is not created");
    return new KeyedWorkload(
        scene.world(), scene.watch(), home.site().routes(), topic, producerId, 0);
  }

  private <T> Optional<T> with(Feature feature, Supplier<T> workload) {
    return mix.has(feature) ? Optional.of(workload.get()) : Optional.empty();
  }

  /** Returns the workloads in the order in which they must finish. */
  private List<ClusterWorkload> workloads() {
    return Stream.of(Optional.of(plain), pipeline, erased, keyed, transactions, group, shares)
        .<ClusterWorkload>flatMap(Optional::stream)
        .toList();
  }

  private long firstOffset(Partition partition) {
    return term == 0 ? 0 : home.endOffset(partition);
  }

  private List<Partition> partitionsOf(String topic) {
    return home.partitions().stream().filter(it -> it.topic().equals(topic)).toList();
  }

  private List<String> queueTopics() {
    return Stream.concat(mix.topics(false).stream(), mix.localTopics().stream())
        .map(CreatableTopic::name)
        .toList();
  }

  SiteClient home() {
    return home;
  }

  static List<String> transactionalIds(int term) {
    return List.of("first" + term, "second" + term);
  }

  String groupWithMembers() {
    return "group" + term;
  }

  /** A group that has no members at the source, where it gets deleted and reset. */
  String replayedGroup() {
    return "replayed" + term;
  }

  List<String> groups() {
    return Stream.concat(
            Stream.of(BOOKMARKS, groupWithMembers(), replayedGroup()),
            transactionalIds(term).stream().map(TransactionWorkload::groupOf))
        .toList();
  }

  void start() {
    writeToNewPartitions();
    workloads().forEach(ClusterWorkload::start);
    home.site().judgePointsBy(workloads());
    bookmark();
  }

  void writeToNewPartitions() {
    for (SimulatedPartition partition : home.site().partitions()) {
      Partition name = Partition.of(partition);
      if (PLAIN.contains(name.topic())
          && histories.putIfAbsent(name, partition.history()) == null) {
        partition.history().beginAt(firstOffset(name));
        plain.add(
            partition,
            term > 0 && mix.has(Feature.RETENTION)
                ? home.readKept(name, partition.history()).batches()
                : List.of());
      }
    }
  }

  Partition anyPlainPartition() {
    return scene.chance().oneOf(List.copyOf(histories.keySet()));
  }

  /**
   * Checks that no late offset sync has overwritten earlier commits, then commits a partition's end
   * offset or a random lower offset.
   */
  void bookmark() {
    if (!isMirrored) {
      return;
    }
    var found = home.offsets(BOOKMARKS, false);
    bookmarks.forEach(
        (partition, offset) -> {
          SiteClient.Committed committed = found.get(partition);
          if (committed == null || committed.offset() != offset) {
            throw new Violation(
                "The local commit of %d for %s on %s became %s"
                    .formatted(offset, partition, home, committed));
          }
        });
    Partition partition = anyPlainPartition();
    long end = home.endOffset(partition);
    long offset = scene.chance().chance(700) ? end : scene.chance().nextLong(end + 1);
    home.commit(BOOKMARKS, partition, offset);
    bookmarks.put(partition, offset);
  }

  /**
   * Flushes the idempotent producers. The other clients stop abruptly, even within a transaction.
   */
  void stop() {
    home.site().judgePointsBy(List.of());
    plain.flush(scene.patience());
    keyed.ifPresent(this::finish);
    transactions.ifPresent(it -> it.setRunning(false));
    group.ifPresent(GroupWorkload::suspend);
  }

  private void finish(ClusterWorkload workload) {
    workload.calm();
    workload.finish(scene.patience());
  }

  /**
   * Audits and ends the applications on the cluster that they are leaving. Call after {@link
   * #stop}.
   *
   * @param windsUp whether to complete the open transactions and drain the share group
   */
  void retire(boolean windsUp) {
    audit();
    if (windsUp) {
      transactions.ifPresent(it -> it.setRunning(true));
      transactions.ifPresent(this::finish);
      shares.ifPresent(this::finish);
      shares.ifPresent(this::auditQueue);
    }
    shares.ifPresent(it -> it.leave(scene.patience()));
  }

  private void auditQueue(ShareWorkload queue) {
    for (String topic : queueTopics()) {
      for (Partition partition : partitionsOf(topic)) {
        PartitionHistory history = histories.getOrDefault(partition, home.history(partition));
        queue.audit(
            topic,
            partition.index(),
            home.readKept(partition, history).batches(),
            history.everDeletedBelow());
      }
    }
    queue.requireNothingLost();
  }

  /** Requires that every client makes progress and finishes, once the faults have ended. */
  void finish() {
    bookmark();
    workloads().forEach(ClusterWorkload::calm);
    workloads().forEach(it -> it.finish(scene.patience()));
    if (isMirrored) {
      audit();
    }
  }

  /** Requires that the applications' cluster serves every record that it acknowledged. */
  private void audit() {
    keyed.ifPresent(it -> it.audit(home.read(KEYED, firstKeyedOffset).batches()));
    histories.forEach(
        (partition, history) ->
            requireAcknowledged(
                partition,
                home.readKept(partition, history),
                history.deletedBelow(),
                Long.MAX_VALUE));
  }

  /** Checks the files of every replica, once the brokers have stopped. */
  void auditFiles() {
    home.site().audit(this::auditFiles);
    shares.ifPresent(ShareWorkload::requireNothingLost);
  }

  private void auditFiles(SimulatedPartition partition, StoredLog log) {
    if (histories.containsKey(Partition.of(partition))) {
      PlainWorkload.audit(partition, log);
    } else if (partition.topic().equals(KeyedWorkload.TOPIC)) {
      keyed.orElseThrow().audit(log.from(firstKeyedOffset));
    }
    shares.ifPresent(
        it ->
            it.audit(
                partition.topic(),
                partition.index(),
                log.batches(),
                partition.history().everDeletedBelow()));
  }

  /** Each record that was acknowledged within a range must be at its offset, and only there. */
  void requireAcknowledged(Partition partition, StoredLog log, long startOffset, long endOffset) {
    PartitionHistory history = histories.get(partition);
    if (history == null) {
      return;
    }
    Map<Value, Long> offsets = new HashMap<>();
    for (RecordBatch batch : log.batches()) {
      if (!batch.isControl() && batch.recordCount() > 0) {
        long offset = batch.baseOffset();
        for (Value value : BatchFormat.decode(batch.bytes()).getFirst().values()) {
          if (offsets.put(value, offset++) != null) {
            throw new Violation("%s has %s twice".formatted(log.name(), value));
          }
        }
      }
    }
    for (long offset = startOffset; offset < Math.min(endOffset, history.promisedEnd()); offset++) {
      Value value = history.at(offset);
      if (value != null && offsets.getOrDefault(value, -1L) != offset) {
        throw new Violation("%s lacks %s, acknowledged at %d".formatted(log.name(), value, offset));
      }
    }
  }
}
