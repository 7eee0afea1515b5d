package io.barnabas.simulator.cluster;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.cluster.Tiering.Option;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Disturbs the store, deletes records and moves logs. It must be finished after the writers. */
final class TieredWorkload implements ClusterWorkload {
  private static final Logger LOG = LoggerFactory.getLogger(TieredWorkload.class);
  private static final long MS = 1_000_000;

  private final SimulatedCluster cluster;
  private final ClusterClients clients;
  private final ClusterClients.Connections connections;
  private final Tiering tiering;
  private final SeededRandomness chance;
  private final List<BucketWitness> witnesses;
  private final List<OffsetProbe> probes;
  private boolean isCalm;
  private @Nullable BucketCopy copy;

  TieredWorkload(
      SimulatedCluster cluster,
      ClusterClients clients,
      Watch watch,
      Tiering tiering,
      List<SimulatedPartition> partitions) {
    this.cluster = cluster;
    this.clients = clients;
    this.tiering = tiering;
    connections = clients.newConnections();
    chance = clients.newChance();
    witnesses = partitions.stream().map(BucketWitness::new).toList();
    probes =
        witnesses.stream()
            .limit(PlainWorkload.PARTITIONS)
            .map(it -> new OffsetProbe(clients, it))
            .toList();
    cluster
        .bucket()
        .observe(
            (kind, key) -> watch.guard(() -> witnesses.forEach(it -> it.onRequest(kind, key))));
  }

  /** A restore needs a copy of the metadata with the topics, which is due within the lag. */
  void awaitMetadata(Patience patience) {
    if (tiering.has(Option.BACKUP)) {
      patience.waitFor(() -> false, Tiering.BACKUP_LAG_MS * MS);
    }
  }

  @Override
  public void start() {
    cluster.bucket().delay(MS, chance.oneOf(List.of(3, 10, 40)) * MS);
    repeat(100, () -> chance.oneOf(probes).askAnything());
    if (tiering.has(Option.STORE_FAULTS)) {
      repeat(1_500, this::disturbStore);
    }
    if (tiering.has(Option.DELETE_RECORDS)) {
      repeat(1_500, () -> chance.oneOf(probes).deleteRecords());
    }
    if (tiering.has(Option.BACKUP)) {
      repeat(1_000, this::copyBucket);
    }
    if (tiering.has(Option.MOVES)) {
      repeat(700, this::moveLog);
    }
  }

  private void repeat(int maxPauseMs, Runnable action) {
    clients.later(
        chance.nextLong(maxPauseMs * MS),
        () -> {
          if (!isCalm) {
            action.run();
            repeat(maxPauseMs, action);
          }
        });
  }

  private void copyBucket() {
    if (copy == null || chance.chance(300)) {
      copy = BucketCopy.of(cluster.bucket(), witnesses);
    }
  }

  /** What would have been left, had all machines been lost at some moment. */
  Optional<BucketCopy> copy() {
    return Optional.ofNullable(copy);
  }

  private void disturbStore() {
    cluster.bucket().misbehave(chance.oneOf(List.of(0, 20, 100)));
    if (chance.chance(200)) {
      LOG.info("The store is down");
      cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, chance.nextLong(1_500 * MS));
    }
  }

  private void moveLog() {
    SimulatedPartition partition = chance.oneOf(witnesses).partition();
    var topic =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
            .name(partition.topic())
            .partitions(List.of(partition.index()));
    var target =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
            .path(chance.oneOf(ClusterNode.DIRECTORIES).toString())
            .topics(List.of(topic));
    connections
        .to(chance.oneOf(partition.image().replicas()))
        .ask(
            2,
            new AlterReplicaLogDirsRequest().dirs(List.of(target)),
            Message.class,
            _ -> {},
            () -> {});
  }

  @Override
  public void calm() {
    isCalm = true;
    cluster.bucket().calm();
  }

  @Override
  public void finish(Patience patience) {
    if (tiering.has(Option.COLD_START)) {
      startCold(patience);
    }
    patience.poll(() -> isIdle(patience), () -> "Idle partitions keep making requests");
    tiered().forEach(it -> patience.resolve(() -> backlog(it)));
    probes.forEach(it -> patience.resolve(it::staleStart));
    if (tiering.has(Option.BACKUP)) {
      for (BucketWitness plain : witnesses.subList(0, PlainWorkload.PARTITIONS)) {
        patience.poll(
            () -> plain.catalog().endOffset() >= plain.partition().history().promisedEnd(),
            () -> "The backup's uploads of %s are stuck".formatted(plain.partition()));
      }
    }
    // Late requests of a faulty store would be counted too.
    if (tiering.has(Option.COLD_START) && !tiering.has(Option.STORE_FAULTS)) {
      requireCheapRead(patience);
    }
  }

  private void startCold(Patience patience) {
    LOG.info("All brokers start without the store");
    cluster.bucket().refuse(ObjectStoreException.Reason.THROTTLED, Long.MAX_VALUE);
    cluster.brokers().forEach(node -> node.end(chance.chance(500)));
    cluster.brokers().forEach(ClusterNode::start);
    patience.poll(
        () -> cluster.brokers().stream().allMatch(ClusterNode::isReady),
        () -> "A broker does not start without the store: " + cluster.brokers());
    probes.forEach(it -> it.requireServed(patience));
    cluster.bucket().calm();
  }

  private boolean isIdle(Patience patience) {
    long before = tiered().mapToLong(BucketWitness::requests).sum();
    patience.waitFor(() -> false, (tiering.taskIntervalMs() + 100) * MS);
    return before == tiered().mapToLong(BucketWitness::requests).sum();
  }

  /** One manifest and one block, however many segments follow. */
  private void requireCheapRead(Patience patience) {
    long before = witnesses.getFirst().dataReads();
    probes.getFirst().readFirst();
    patience.waitFor(() -> false, 200 * MS);
    long reads = witnesses.getFirst().dataReads() - before;
    if (reads > 2) {
      throw new Violation("One batch costs " + reads + " reads");
    }
  }

  /** What has yet to be uploaded or deleted. A follower keeps what its leader has not sealed. */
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
    return witness.garbage().stream().findFirst().map(key -> "The bucket leaks " + key);
  }

  /** Sizes by base offset. */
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
    return witnesses.stream().filter(BucketWitness::isTiered);
  }

  BucketWitness witnessOf(SimulatedPartition partition) {
    return witnesses.stream()
        .filter(it -> it.partition().equals(partition))
        .findFirst()
        .orElseThrow();
  }
}
