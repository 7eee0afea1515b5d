package io.barnabas.coordinator.share.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.InMemoryRuntime;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.ShareStateStore;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.property.Draw;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordHeader;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A share partition in virtual time, with a real share coordinator behind an unreliable link. */
final class SharePartitionFixture implements ShareStateStore, ShareCoordinator.Host {
  static final SharePartitionKey KEY = new SharePartitionKey("group", new Uuid(1, 2), 0);
  static final int LOCK_MS = 1_000;
  static final int DELIVERY_LIMIT = 5;

  final SimulatedWorld world;
  final Shard shard;
  final ListedLog log;
  final List<Record> deadLetters = new ArrayList<>();
  private final Draw draw;
  private final InMemoryRuntime<ShareCoordinator> coordinator;
  private @Nullable SharePartition partition;

  LockMemory memory =
      new LockMemory(StateMemory.fixed(10 << 20), new DividedMemory(10 << 20, 1).newPart());
  ShareSettings.Scheduling scheduling = ShareSettings.Scheduling.NONE;
  ShareSettings.Reset reset = new ShareSettings.Reset.Earliest();
  ShareSettings.@Nullable DeadLetters deadLetterTopic = new ShareSettings.DeadLetters("dlq", true);
  boolean retriesForever;
  int maxLocks = 100;
  double stateFailures;
  double deadLetterFailures;
  int maxDeadLetterBytes = Integer.MAX_VALUE;

  SharePartitionFixture(long seed) {
    world = new SimulatedWorld(seed);
    draw = new Draw(seed);
    shard = world.start(world.newVolume(Path.of("/v")), 1).shards().getFirst();
    log = new ListedLog(shard);
    var config = new ShareCoordinator.Config(5, Integer.MAX_VALUE, Integer.MAX_VALUE);
    coordinator =
        get(
            () ->
                new InMemoryRuntime<>(
                    shard.clock(),
                    shard.timers(),
                    shard.randomness(),
                    context -> new ShareCoordinator(context, config, this),
                    _ -> {}));
    coordinator.ask(it -> it.initialize(KEY, 1, -1));
  }

  /** Returns the share partition, opening it if needed. Must be called on the shard. */
  SharePartition partition() {
    if (partition == null) {
      var parts =
          new ShareWorld(
              shard,
              this,
              this::appendDeadLetters,
              (_, _) -> settings(),
              memory,
              new ShareCounters(null));
      partition = new SharePartition(parts, KEY, log, () -> partition = null);
    }
    return partition;
  }

  private ShareSettings settings() {
    return new ShareSettings(
        LOCK_MS,
        DELIVERY_LIMIT,
        retriesForever,
        maxLocks,
        true,
        true,
        reset,
        scheduling,
        deadLetterTopic);
  }

  /** Must be called on the shard. */
  void changeLeader() {
    partition().close(new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "deposed"));
    log.leaderEpoch++;
  }

  void resetOffsets(int stateEpoch, long startOffset) {
    coordinator.ask(it -> it.initialize(KEY, stateEpoch, startOffset));
  }

  ShareProgress stored() {
    return coordinator
        .ask(it -> it.read(KEY, log.leaderEpoch))
        .toCompletableFuture()
        .join()
        .progress();
  }

  ShareCounts counts() {
    return get(() -> partition().counts().orElseThrow());
  }

  long nowMs() {
    return world.nowNs() / 1_000_000;
  }

  void pass(long ms) {
    world.runFor(ms * 1_000_000);
  }

  void run(Runnable work) {
    await(() -> CompletableFuture.runAsync(work, Runnable::run));
  }

  <T> T get(Supplier<T> work) {
    return await(() -> CompletableFuture.completedStage(work.get()));
  }

  <T> T await(Supplier<CompletionStage<T>> work) {
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, shard).thenCompose(it -> it);
    assertThat(world.runUntil(result::isDone, 3_600_000_000_000L)).isTrue();
    return result.join();
  }

  /** Lets pending work finish, then returns the offsets that a member acquires. */
  List<Long> fetch(String member, int maxRecords) {
    run(this::partition);
    pass(20);
    return offsetsOf(
        await(() -> partition().acquire(new Demand(member, maxRecords, true, 1 << 20, true, 500))));
  }

  static List<Long> offsetsOf(Acquired acquired) {
    return acquired.ranges().stream()
        .flatMap(it -> LongStream.rangeClosed(it.firstOffset(), it.lastOffset()).boxed())
        .toList();
  }

  void acknowledge(String member, List<Long> offsets, AckRange.Type type) {
    await(
        () ->
            partition()
                .acknowledge(
                    member, offsets.stream().map(at -> new AckRange(at, at, type)).toList()));
  }

  static String header(Record record, String name) {
    RecordHeader found =
        record.headers().stream().filter(it -> it.key().equals(name)).findFirst().orElseThrow();
    return text(found.value());
  }

  static String text(@Nullable ByteBuffer bytes) {
    return bytes == null ? "" : UTF_8.decode(bytes.duplicate()).toString();
  }

  List<Long> deadOffsets() {
    return deadLetters.stream().map(it -> Long.valueOf(header(it, "__dlq.errors.offset"))).toList();
  }

  private CompletionStage<Void> appendDeadLetters(String topic, int source, ByteBuffer batch) {
    if (batch.remaining() > maxDeadLetterBytes) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.MESSAGE_TOO_LARGE, "too large"));
    }
    if (draw.chance(deadLetterFailures)) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.INVALID_TOPIC_EXCEPTION, "no topic"));
    }
    RecordBatch.at(batch, 0).records(1 << 20).forEach(deadLetters::add);
    return CompletableFuture.completedStage(null);
  }

  /** A failed call is either lost, or reaches the coordinator long after it failed. */
  private <T> CompletionStage<T> call(Function<ShareCoordinator, Decision<T>> question) {
    if (draw.chance(stateFailures)) {
      if (stateFailures < 1 && draw.anyBoolean()) {
        shard.timers().schedule(draw.index(300), () -> coordinator.ask(question));
      }
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.NETWORK_EXCEPTION, "lost"));
    }
    CompletableFuture<CompletionStage<T>> arrived = new CompletableFuture<>();
    shard.timers().schedule(draw.index(3), () -> arrived.complete(coordinator.ask(question)));
    return arrived.thenCompose(it -> it);
  }

  @Override
  public CompletionStage<ShareState> read(SharePartitionKey key, int leaderEpoch) {
    return call(it -> it.read(key, leaderEpoch));
  }

  @Override
  public CompletionStage<Void> write(SharePartitionKey key, ShareState write) {
    return call(it -> it.write(key, write));
  }

  @Override
  public CompletionStage<ShareStateSummary> readSummary(SharePartitionKey key) {
    return call(it -> it.summarize(key));
  }

  @Override
  public int partitionCount(Uuid topicId) {
    return 1;
  }

  @Override
  public void prune(long offset) {}
}
