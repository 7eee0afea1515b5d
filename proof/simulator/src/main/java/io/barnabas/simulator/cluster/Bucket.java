package io.barnabas.simulator.cluster;

import io.barnabas.backup.RestorePoint;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.cluster.Tiering.Option;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a cluster's bucket, injects faults into it, and copies it for a restore. */
final class Bucket {
  private static final Logger LOG = LoggerFactory.getLogger(Bucket.class);
  private static final long MS = 1_000_000;

  private final SimulatedCluster cluster;
  private final ClusterClients clients;
  private final Tiering tiering;
  private final SeededRandomness chance;
  private final Supplier<List<SimulatedPartition>> partitions;

  /**
   * Keyed by topic id and partition index. Created on first use, because partitions are added and
   * deleted.
   */
  private final Map<String, BucketWitness> witnesses = new HashMap<>();

  private final Map<BucketWitness, OffsetProbe> probes = new HashMap<>();
  private final Set<String> cutTopics = new HashSet<>();
  private final PointWitness points;
  private final PointRules rules = new PointRules();
  private final boolean hasClockJumps;
  private boolean isCutting;
  private boolean isSpared;
  private boolean isCalm;
  private @Nullable BucketCopy copy;

  Bucket(
      SimulatedCluster cluster,
      ClusterClients clients,
      Watch watch,
      Mix mix,
      Supplier<List<SimulatedPartition>> partitions) {
    this.cluster = cluster;
    this.clients = clients;
    tiering = mix.tiering();
    hasClockJumps = mix.hasClockJumps();
    this.partitions = partitions;
    chance = clients.newChance();
    points = new PointWitness(cluster.bucket(), clients, tiering.windowMs(), this::onPoint);
    cluster.bucket().observe((kind, key) -> watch.guard(() -> onRequest(kind, key)));
  }

  private void onRequest(SimulatedObjectStore.Request kind, String key) {
    if (key.startsWith(RemotePartition.TOPICS)) {
      witnesses().forEach(it -> it.onRequest(kind, key));
    }
    points.onRequest(kind, key);
  }

  private void onPoint(PointContent point) {
    rules.check(point.state(), hasClockJumps ? points.predecessorMs(point) : point.name().timeMs());
  }

  PointRules rules() {
    return rules;
  }

  private List<BucketWitness> witnesses() {
    return partitions.get().stream().map(this::witnessOf).toList();
  }

  private List<BucketWitness> plain() {
    return witnesses().stream()
        .filter(it -> it.partition().topic().equals(PlainWorkload.TOPIC))
        .toList();
  }

  private OffsetProbe probeOf(BucketWitness witness) {
    return probes.computeIfAbsent(witness, _ -> new OffsetProbe(clients, witness.partition()));
  }

  /**
   * Allows these topics to be truncated. Until {@link #endCut}, the logs are not compared with the
   * bucket.
   */
  void beginCut(List<String> topics) {
    cutTopics.addAll(topics);
    isCutting = true;
  }

  void endCut() {
    isCutting = false;
  }

  void start() {
    cluster.bucket().delay(MS, chance.oneOf(List.of(3, 10, 40)) * MS);
    clients.repeat(100, () -> isCalm, this::probe);
    if (tiering.has(Option.STORE_FAULTS)) {
      clients.repeat(1_500, () -> isCalm, this::disturbStore);
    }
    if (tiering.has(Option.BACKUP)) {
      clients.repeat(1_000, () -> isCalm, this::copyBucket);
      clients.repeat(10, () -> false, () -> rules.note(clients.nowMs()));
    }
  }

  private void probe() {
    List<BucketWitness> plain = plain();
    if (!plain.isEmpty() && !isCutting) {
      BucketWitness witness = chance.oneOf(plain);
      probeOf(witness).askAnything(witness);
    }
  }

  private void copyBucket() {
    if (copy == null || chance.chance(300)) {
      copy =
          BucketCopy.of(cluster.bucket().content(), points.kept(), partitions.get(), chance)
              .orElse(copy);
    }
  }

  /** Returns a snapshot of the bucket at a random moment, as if all machines had been lost then. */
  Optional<BucketCopy> copy() {
    return Optional.ofNullable(copy);
  }

  void spare(boolean spares) {
    isSpared = spares;
    cluster.bucket().calm();
  }

  private void disturbStore() {
    if (isSpared) {
      return;
    }
    cluster.bucket().misbehave(chance.oneOf(List.of(0, 20, 100)));
    if (chance.chance(200)) {
      LOG.info("The store is down");
      cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, chance.nextLong(1_500 * MS));
    }
  }

  void calm() {
    isCalm = true;
    cluster.bucket().calm();
  }

  /** Runs the final checks. Call after the writers have finished. */
  void finish(Patience patience, ToLongFunction<SimulatedPartition> endOffset) {
    if (tiering.has(Option.COLD_START)) {
      startCold(patience);
    }
    patience.poll(() -> isIdle(patience), () -> "Idle partitions keep making requests");
    tiered().forEach(it -> patience.resolve(() -> backlog(it)));
    plain().forEach(it -> patience.resolve(() -> probeOf(it).staleStart(it)));
    if (tiering.has(Option.BACKUP)) {
      finishBackup(patience, endOffset);
    } else if (tiering.has(Option.COLD_START) && !tiering.has(Option.STORE_FAULTS)) {
      // Skipped with store faults or backup, whose extra requests would distort the count.
      requireCheapRead(patience);
    }
  }

  /** With backup, a clean shutdown of all brokers must write a complete restore point. */
  void requirePointDuring(Runnable shutdown) {
    Optional<RestorePoint.Name> before = points.newestComplete().map(PointContent::name);
    shutdown.run();
    if (tiering.has(Option.BACKUP)
        && points.newestComplete().map(PointContent::name).equals(before)) {
      throw new Violation("The shutdown has written no complete restore point");
    }
  }

  private void finishBackup(Patience patience, ToLongFunction<SimulatedPartition> endOffset) {
    Map<SavedLog.Key, Long> ends = new LinkedHashMap<>();
    partitions.get().stream()
        .filter(it -> !it.topic().equals(InternalTopics.TRANSACTIONS))
        .forEach(it -> ends.put(it.key(), endOffset.applyAsLong(it)));
    SavedState last = points.awaitComplete(patience).state();
    ends.forEach((key, end) -> last.requireAcknowledged(key.topic(), key.partition(), end));
    if (tiering.windowMs() < Tiering.LONG_WINDOW_MS) {
      List<BucketWitness> all = witnesses();
      points.awaitExpiry(
          patience,
          key -> all.stream().anyMatch(it -> it.garbage().contains(key) || it.isOldCatalog(key)));
    }
    copyBucket();
  }

  /**
   * Returns a replica's batches, preceded by the batches that are only in the bucket. Also checks
   * that the backup matches them.
   */
  StoredLog complete(SimulatedPartition partition, StoredLog local, ClusterNode node) {
    StoredLog whole = witnessOf(partition).complete(local, node);
    SavedLog.Key key = partition.key();
    points
        .newestComplete()
        .filter(it -> it.has(partition))
        .ifPresent(it -> it.log(key).requireBackupOf(whole, it.saved(key).endOffset()));
    return whole;
  }

  private void startCold(Patience patience) {
    LOG.info("All brokers start without the store");
    cluster.bucket().refuse(ObjectStoreException.Reason.THROTTLED, Long.MAX_VALUE);
    cluster.brokers().forEach(node -> node.end(chance.chance(500)));
    cluster.brokers().forEach(ClusterNode::start);
    patience.poll(
        () -> cluster.brokers().stream().allMatch(ClusterNode::isReady),
        () -> "A broker does not start without the store: " + cluster.brokers());
    plain().forEach(it -> probeOf(it).requireServed(patience));
    cluster.bucket().calm();
  }

  private boolean isIdle(Patience patience) {
    // With backup, count only writes, because the backup's scan for lost objects never stops.
    ToLongFunction<BucketWitness> count =
        tiering.has(Option.BACKUP) ? BucketWitness::writes : BucketWitness::requests;
    long before = tiered().mapToLong(count).sum();
    patience.waitFor(() -> false, (tiering.taskIntervalMs() + 100) * MS);
    return before == tiered().mapToLong(count).sum();
  }

  /**
   * Reading the first batch must cost at most one manifest and one block, however many segments
   * follow.
   */
  private void requireCheapRead(Patience patience) {
    BucketWitness first = plain().getFirst();
    long before = first.dataReads();
    probeOf(first).readFirst();
    patience.waitFor(() -> false, 200 * MS);
    long reads = first.dataReads() - before;
    if (reads > 2) {
      throw new Violation("One batch costs " + reads + " reads");
    }
  }

  /**
   * Describes an upload or deletion that is still outstanding, if any. A follower may keep records
   * whose segment the leader has not rolled.
   */
  private Optional<String> backlog(BucketWitness witness) {
    SimulatedPartition partition = witness.partition();
    long end = witness.catalog().endOffset();
    long limit =
        Long.parseLong(
            Objects.requireNonNull(tiering.topicSettings().get("local.retention.bytes")));
    boolean lags = !"0".equals(tiering.topicSettings().get("remote.copy.lag.ms"));
    for (int id : partition.image().replicas()) {
      NavigableMap<Long, Long> later = segments(partition, cluster.broker(id));
      later.pollFirstEntry();
      boolean isDue = later.values().stream().mapToLong(it -> it).sum() >= limit;
      if (id == partition.image().leader()
          && !later.isEmpty()
          && (lags ? isDue && end < later.firstKey() : end < later.lastKey())) {
        return Optional.of("The uploads of %s are stuck at %d".formatted(partition, end));
      }
      if (isDue && later.firstKey() <= end) {
        return Optional.of("Node %d keeps uploaded segments of %s".formatted(id, partition));
      }
    }
    return witness.garbage().stream()
        .filter(_ -> !tiering.has(Option.BACKUP))
        .findFirst()
        .map(key -> "The bucket leaks " + key);
  }

  /** Returns the sizes of the replica's local segments, by base offset. */
  private static NavigableMap<Long, Long> segments(SimulatedPartition partition, ClusterNode node) {
    NavigableMap<Long, Long> sizes = new TreeMap<>();
    node.volume()
        .fileSizes()
        .forEach(
            (file, size) -> {
              if (String.valueOf(file.getParent()).endsWith("/" + partition)) {
                SegmentPaths.baseOffsetOf(file.getFileName().toString(), SegmentPaths.LOG)
                    .ifPresent(base -> sizes.put(base, (long) size));
              }
            });
    return sizes;
  }

  private Stream<BucketWitness> tiered() {
    return witnesses().stream().filter(BucketWitness::isTiered);
  }

  BucketWitness witnessOf(SimulatedPartition partition) {
    BucketWitness witness =
        witnesses.computeIfAbsent(
            partition.topicId() + "-" + partition.index(), _ -> new BucketWitness(partition));
    if (cutTopics.contains(partition.topic())) {
      witness.allowCut();
    }
    return witness;
  }
}
