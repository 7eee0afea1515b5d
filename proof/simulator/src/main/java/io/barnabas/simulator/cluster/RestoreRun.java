package io.barnabas.simulator.cluster;

import io.barnabas.backup.ClusterRestore;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.ObjectStore;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a cluster with a different node layout from one restore point, under faults. Every
 * replica and coordinator must serve that point's data.
 */
final class RestoreRun {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreRun.class);
  private static final long MS = 1_000_000;

  private final Mix mix;
  private final BucketCopy copy;
  private final Set<Integer> repeatableSchedules;
  private final PointContent point;
  private final PointWitness points;
  private final List<BucketWitness> witnesses = new ArrayList<>();
  private final SimulatedWorld world;
  private final Watch watch = new Watch();
  private final Patience patience;
  private final SimulatedCluster cluster;
  private final SeededRandomness chance;
  private final ClusterClients clients;
  private final ClusterClients.Connections connections;
  private final List<String> report = new ArrayList<>();

  RestoreRun(long seed, Mix mix, BucketCopy copy, Set<Integer> repeatableSchedules) {
    this.repeatableSchedules = repeatableSchedules;
    this.copy = copy;
    point = copy.point();
    this.mix = mix;
    world = new SimulatedWorld(seed);
    patience = new Patience(world, watch, 30_000 * MS);
    Map<String, String> settings = mix.settings();
    settings.put("log.cleaner.enable", "false");
    settings.put("balancer.enable", "false");
    if (!targets().isEmpty()) {
      // Delay retention, since the audit also reads delivered records. Advance the clock, so that
      // scheduled messages are due soon.
      settings.put("log.retention.check.interval.ms", "600000");
      world.runFor(300_000 * MS);
    }
    cluster = new SimulatedCluster(world, watch, Mix.of(seed, false).shape(), Flaws.NONE, settings);
    chance = world.randomness().fork();
    clients = new ClusterClients(world, watch, cluster.shape());
    connections = clients.newConnections();
    points = new PointWitness(cluster.bucket(), clients, mix.tiering().windowMs(), _ -> {});
  }

  void run() {
    LOG.info("Restoring {} with {}", point, copy.choice());
    ObjectStore store = cluster.bucket().connect();
    copy.objects().forEach(store::put);
    world.runFor(100 * MS);
    copy.kept().forEach(points::keep);
    cluster.bucket().observe((kind, key) -> watch.guard(() -> onRequest(kind, key)));
    cluster.bucket().delay(MS, 10 * MS);
    cluster.bucket().misbehave(mix.tiering().has(Tiering.Option.STORE_FAULTS) ? 20 : 0);
    ClusterImage image = restore();
    cluster.restore(image);
    startAmidTroubles();
    for (SimulatedPartition old : copy.partitions()) {
      if (!old.topic().equals(InternalTopics.SHARE_STATE)) {
        requireReported(old);
        audit(old);
      }
    }
    SavedState state = point.state();
    if (state.isComplete()
        && !targets().isEmpty()
        && !MirrorTopic.isReadOnly(image, ScheduleLedger.SOURCE)
        && !MirrorTopic.isReadOnly(image, ScheduleLedger.TARGET)) {
      requireDelivered(state);
    }
    state.offsets().keySet().stream()
        .filter(it -> state.logs().containsKey(it.topic() + "-" + it.partition()))
        .filter(
            it ->
                state.isComplete()
                    || isOfThisTopic(state.offsets().get(it), image.topics().find(it.topic())))
        .forEach(it -> requireOffset(it, state));
    copy.partitions().stream()
        .filter(it -> it.topic().equals(PlainWorkload.TOPIC))
        .findFirst()
        .filter(_ -> !MirrorTopic.isReadOnly(image, PlainWorkload.TOPIC))
        .ifPresent(this::requireWrite);
  }

  private List<SimulatedPartition> targets() {
    return copy.partitions().stream()
        .filter(it -> it.topic().equals(ScheduleLedger.TARGET))
        .toList();
  }

  private void requireDelivered(SavedState state) {
    List<Reading> readings =
        targets().stream()
            .map(this::restored)
            .map(it -> new Reading(it, it.image().replicas().getFirst(), 0))
            .toList();
    patience.poll(
        () -> {
          world.runFor(300 * MS);
          Set<Integer> delivered = new HashSet<>();
          for (Reading reading : readings) {
            for (StoredLog.Stored record : reading.upTo(reading.fetchAll())) {
              int number = ScheduleLedger.numberIn(record.value());
              state.require(
                  delivered.add(number) || repeatableSchedules.contains(number),
                  () -> "is restored, and a scheduled record is delivered twice");
            }
          }
          return delivered.containsAll(ScheduleLedger.keptIn(state));
        },
        () -> "A restored scheduled record is never delivered");
  }

  private void onRequest(SimulatedObjectStore.Request kind, String key) {
    points.onRequest(kind, key);
    witnesses.forEach(it -> it.onRequest(kind, key));
  }

  /**
   * Compares topic ids, because a partial restore point may have offsets of an earlier topic with
   * the same name.
   */
  private static boolean isOfThisTopic(
      @Nullable OffsetCommitValue offset, @Nullable TopicImage topic) {
    return offset == null
        || topic == null
        || offset.topicId().equals(Uuid.ZERO)
        || offset.topicId().equals(topic.id());
  }

  /** Requires that a group resumes at its saved offset, capped at the restored log end offset. */
  private void requireOffset(SavedState.Bookmark bookmark, SavedState state) {
    long expected =
        Math.min(
            state.offset(bookmark), state.log(bookmark.topic(), bookmark.partition()).endOffset());
    patience.resolve(
        () -> {
          OptionalLong found = fetchOffset(bookmark);
          state.require(
              found.orElse(expected) == expected,
              () -> "is restored with %s at %s, not %d".formatted(bookmark, found, expected));
          return Optional.of("The restored " + bookmark + " is never stable")
              .filter(_ -> found.isEmpty());
        });
  }

  private OptionalLong fetchOffset(SavedState.Bookmark bookmark) {
    var topic =
        new OffsetFetchRequest.OffsetFetchRequestTopic()
            .name(bookmark.topic())
            .partitionIndexes(List.of(bookmark.partition()));
    var request =
        new OffsetFetchRequest()
            .groupId(bookmark.group())
            .topics(List.of(topic))
            .requireStable(true);
    return ask(
            cluster.coordinator(InternalTopics.OFFSETS, bookmark.group()),
            7,
            request,
            OffsetFetchResponse.class)
        .stream()
        .filter(it -> it.errorCode() == 0)
        .map(it -> it.topics().getFirst().partitions().getFirst())
        .filter(it -> it.errorCode() == 0)
        .mapToLong(it -> it.committedOffset())
        .findFirst();
  }

  /** The tool must report the offsets that the audit then reads. */
  private void requireReported(SimulatedPartition old) {
    SavedLog saved = point.saved(old.key());
    // For a tiered mirror, the restore omits the records from the first open transaction onward,
    // and reports that.
    long stable = point.log(old.key()).stableOffset(saved.endOffset());
    String leftOut =
        "Left out: the offsets %d to %d of the tiered mirror %s,"
            .formatted(stable, saved.endOffset() - 1, old);
    boolean endsEarlier =
        MirrorTopic.isReadOnly(cluster.image(), old.topic())
            && report.stream().anyMatch(it -> it.startsWith(leftOut));
    String line =
        "] %s: start offset %d, end offset %d,"
            .formatted(old, saved.startOffset(), endsEarlier ? stable : saved.endOffset());
    if (!InternalTopics.contains(old.topic())
        && report.stream().noneMatch(it -> it.contains(line))) {
      throw new Violation("The restore does not report '%s': %s".formatted(line, report));
    }
  }

  /** Kills the restore tool at a random moment, then runs it again to completion. */
  private ClusterImage restore() {
    SimulatedProcess killed = world.start(world.newVolume(ClusterNode.ROOT), 1);
    patience.waitFor(restore(killed)::isDone, chance.nextLong(400 * MS));
    killed.kill();
    cluster.bucket().calm();
    CompletableFuture<ClusterImage> restored =
        restore(world.start(world.newVolume(ClusterNode.ROOT), 1));
    patience.require(restored::isDone, "The restore does not end");
    report.forEach(LOG::info);
    return restored.join();
  }

  private CompletableFuture<ClusterImage> restore(SimulatedProcess tool) {
    var target =
        new ClusterRestore.Target(
            new Uuid(7, 7).toString(),
            cluster.brokers().stream().map(it -> new ReplicaSpread.Place(it.id(), null)).toList(),
            Set.of(),
            copy.choice());
    return new ClusterRestore(
            tool.shards().getFirst(),
            cluster.bucket().connect(tool),
            cluster.broker(1).config(),
            report::add)
        .run(target, ClusterRestore.Mode.TAKE_OVER)
        .toCompletableFuture();
  }

  private void startAmidTroubles() {
    Troubles troubles =
        new Troubles(world, cluster, new QuorumWitness(clients, cluster), mix.troubles());
    cluster.bucket().misbehave(mix.tiering().has(Tiering.Option.STORE_FAULTS) ? 50 : 0);
    cluster.nodes().forEach(ClusterNode::start);
    troubles.start();
    patience.waitFor(() -> false, chance.nextLong(2_000 * MS));
    troubles.end();
    cluster.bucket().calm();
    patience.poll(
        () -> cluster.nodes().stream().allMatch(ClusterNode::isReady),
        () -> "A restored node does not start: " + cluster.nodes());
  }

  private SimulatedPartition restored(SimulatedPartition old) {
    return SimulatedPartition.of(cluster, cluster.topic(old.topic()), old.index());
  }

  private void audit(SimulatedPartition old) {
    SimulatedPartition partition = restored(old);
    SavedLog saved = point.saved(old.key());
    // Read a mirror only up to its last stable offset, since the missing markers would come from
    // its source.
    long end =
        MirrorTopic.isReadOnly(cluster.image(), old.topic())
            ? point.log(old.key()).stableOffset(saved.endOffset())
            : saved.endOffset();
    long start =
        mix.has(Mix.Feature.RETENTION) && old.topic().equals(PlainWorkload.TOPIC)
            ? Math.clamp(old.history().everDeletedBelow(), saved.startOffset(), end)
            : saved.startOffset();
    Predicate<StoredLog.Stored> isKept = it -> it.offset() >= start && it.offset() < end;
    List<StoredLog.Stored> expected = point.committed(old.key()).stream().filter(isKept).toList();
    patience.poll(
        () -> ClusterRun.isWhole(partition.image()),
        () -> "The restored %s does not heal: %s".formatted(partition, partition.image()));
    for (int replica : partition.image().replicas()) {
      List<StoredLog.Stored> read =
          new Reading(partition, replica, start).upTo(end).stream().filter(isKept).toList();
      if (!read.equals(expected)) {
        throw new Violation(
            "The restored %s on node %d has %s, not %s"
                .formatted(partition, replica, offsets(read), offsets(expected)));
      }
    }
  }

  private static List<Long> offsets(List<StoredLog.Stored> records) {
    return records.stream().map(StoredLog.Stored::offset).toList();
  }

  /** Reads one replica with {@code read_committed}. */
  private final class Reading {
    private final SimulatedPartition partition;
    private final int replica;
    private final StoredLog visible = new StoredLog("restored", new ArrayList<>());
    private long offset;
    private ErrorCode error = ErrorCode.NONE;

    Reading(SimulatedPartition partition, int replica, long offset) {
      this.partition = partition;
      this.replica = replica;
      this.offset = offset;
    }

    List<StoredLog.Stored> upTo(long end) {
      patience.poll(
          () -> offset >= end || fetch() >= end,
          () ->
              "The restored %s on node %d can't be read at %d of %d: %s"
                  .formatted(partition, replica, offset, end, error));
      return visible.records(end).stream().filter(it -> !it.isMarker()).toList();
    }

    private long fetchAll() {
      long before;
      do {
        before = offset;
      } while (fetch() > before);
      return offset;
    }

    private long fetch() {
      var wanted =
          new FetchRequest.FetchTopic()
              .topic(partition.topic())
              .partitions(
                  List.of(
                      new FetchRequest.FetchPartition()
                          .partition(partition.index())
                          .fetchOffset(offset)
                          .partitionMaxBytes(1 << 20)));
      ask(
              cluster.shape().brokerPort(replica),
              12,
              new FetchRequest().isolationLevel((byte) 1).sessionEpoch(-1).topics(List.of(wanted)),
              FetchResponse.class)
          .ifPresent(it -> take(it.responses().getFirst().partitions().getFirst()));
      return offset;
    }

    private void take(FetchResponse.PartitionData data) {
      error = WireClient.errorOf(data.errorCode());
      offset = visible.addFetched(offset, data);
    }
  }

  /** Requires that new writes continue at the restored end offset, and are backed up. */
  private void requireWrite(SimulatedPartition old) {
    SimulatedPartition partition = restored(old);
    partition.history().deletionAsked(Long.MAX_VALUE);
    witnesses.add(new BucketWitness(partition));
    new Writer(clients, partition, PlainWorkload.PARTITIONS).start();
    long end = point.saved(old.key()).endOffset();
    // A former mirror may end with one extra marker, which clears the state of its source's
    // producers.
    boolean wasMirror = MirrorTopic.of(cluster.image(), partition.topic()).isPresent();
    patience.poll(
        () ->
            partition.history().at(end) != null
                || (wasMirror && partition.history().at(end + 1) != null),
        () -> "The restored %s does not go on at %d".formatted(partition, end));
    SavedState.Rule promised = PlainWorkload.promisedOf(partition);
    clients.stop();
    promised.check(points.awaitComplete(patience).state());
    if (mix.has(Mix.Feature.RETENTION)) {
      cluster.bucket().observe((_, _) -> {}); // The witnesses cannot check large records.
      new SmallDisks(cluster, patience, partition).requireWrites(clients, this::produce);
    }
  }

  private Optional<ProduceResponse> produce(int broker, ProduceRequest request) {
    return ask(cluster.shape().brokerPort(broker), 13, request, ProduceResponse.class);
  }

  private <R extends Message> Optional<R> ask(
      int port, int version, Message request, Class<R> type) {
    CompletableFuture<Optional<R>> answer = new CompletableFuture<>();
    connections
        .at(port)
        .ask(
            version,
            request,
            type,
            it -> answer.complete(Optional.of(it)),
            () -> answer.complete(Optional.empty()));
    patience.require(answer::isDone, "A restored broker does not answer");
    return answer.join();
  }
}
