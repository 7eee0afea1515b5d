package io.barnabas.replication;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.replication.InSyncChanges.Rival;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;

/** Broker 1 with a replica of partition t-0, and a cluster around it that a test plays. */
final class ScriptedCluster implements Brokers, InSyncChanges, LeaderFetches, Replica.Owner {
  static final int SELF = 1;
  static final int MAX_LAG_MS = 10_000;

  private static final Path DATA = Path.of("/data");
  private static final long PATIENCE_NS = 60_000_000_000L;

  static final LogIdentity IDENTITY =
      new LogIdentity(DATA.resolve("t-0"), new TopicPartition("t", 0), new Uuid(1, 2));

  /** Broker 1 counts as lost, and broker 2 leads. */
  static final Assignment HANDED_OVER =
      new Assignment(
          2,
          1,
          1,
          List.of(1, 2),
          List.of(2),
          new Eligibility(List.of(), List.of(), List.of(1), false, -1));

  final SimulatedWorld world = new SimulatedWorld(1);
  final SimulatedProcess process = world.start(world.newVolume(DATA), 1);
  final Set<Integer> inService = new HashSet<>(Set.of(1, 2, 3));
  final Set<Integer> down = new HashSet<>();
  final List<Proposal> proposals = new ArrayList<>();
  final List<CompletableFuture<Decision>> decisions = new ArrayList<>();
  final List<PartitionFollower> followers = new ArrayList<>();
  int cuts;
  CompletionStage<Void> checkpoint = CompletableFuture.completedStage(null);
  @Nullable InetSocketAddress address;
  Mirrors mirrors = Mirrors.NONE;
  Runnable onFollow = () -> {};
  Runnable onProposal = () -> {};
  BooleanSupplier isOutOfTouch = () -> false;
  boolean mayOthersLead;

  /** The replica, of which the log is open. */
  Replica open(ReplicaTerms terms) {
    return await(Replica.open(replicaWorld(), IDENTITY, StartPoint.UNKNOWN, 0, terms, this));
  }

  ReplicaWorld replicaWorld() {
    Shard shard = process.shards().getFirst();
    return new ReplicaWorld(shard, this, this, this, MAX_LAG_MS, true, CopyLimits.NONE);
  }

  /** Terms for a topic that wants as many replicas in sync. */
  static ReplicaTerms terms(Assignment assignment, int minInsyncReplicas) {
    return new ReplicaTerms(assignment, minInsyncReplicas, LogConfig.DEFAULT, false, false, false);
  }

  <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    world.runUntil(future::isDone, PATIENCE_NS);
    Assertions.assertThat(future).as("completed in time").isDone();
    return future.join();
  }

  void passMs(long durationMs) {
    world.runFor(durationMs * 1_000_000);
  }

  static ByteBuffer batch() {
    return new RecordBatchBuilder()
        .add(1_000, ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2}))
        .build();
  }

  static FetchPartition from(long offset, int currentEpoch, int lastFetchedEpoch) {
    FetchKey key = new FetchKey(Uuid.ZERO, "t", 0);
    return new FetchPartition(key, currentEpoch, offset, lastFetchedEpoch, -1, 1 << 20);
  }

  @Override
  public int self() {
    return SELF;
  }

  @Override
  public @Nullable InetSocketAddress addressOf(int brokerId) {
    return address;
  }

  /** A broker's epoch is a hundred times its id. */
  @Override
  public long epochOf(int brokerId) {
    return 100L * brokerId;
  }

  @Override
  public boolean isInService(int brokerId) {
    return inService.contains(brokerId);
  }

  @Override
  public CompletionStage<Decision> propose(Shard asker, Proposal proposal) {
    onProposal.run();
    proposals.add(proposal);
    decisions.add(new CompletableFuture<>());
    return decisions.getLast();
  }

  @Override
  public boolean isOutOfTouch() {
    return isOutOfTouch.getAsBoolean();
  }

  @Override
  public boolean seemsDown(int broker) {
    return down.contains(broker);
  }

  @Override
  public CompletionStage<Boolean> isDown(Shard asker, int broker) {
    return CompletableFuture.completedStage(seemsDown(broker));
  }

  @Override
  public CompletionStage<Rival> findRival(
      Shard asker, TopicPartition partition, int leaderEpoch, IntPredicate brokers) {
    return CompletableFuture.completedStage(mayOthersLead ? Rival.POSSIBLE : Rival.NONE);
  }

  @Override
  public boolean mayPropose(IsrChangeReason reason) {
    return !isOutOfTouch();
  }

  /** The ids in the set that was proposed last. */
  List<Integer> lastProposed() {
    return proposals.getLast().isr().stream().map(Member::brokerId).toList();
  }

  /** Grants what was proposed last. */
  void grant() {
    Proposal proposal = proposals.getLast();
    decisions
        .getLast()
        .complete(
            new Decision(proposal.leaderEpoch(), proposal.partitionEpoch() + 1, lastProposed()));
  }

  @Override
  public @Nullable String rackOf(int brokerId) {
    return null;
  }

  @Override
  public void begin(PartitionFollower follower) {
    followers.add(follower);
    onFollow.run();
  }

  @Override
  public void end(PartitionFollower follower) {
    followers.remove(follower);
  }

  @Override
  public CompletionStage<Void> onCut() {
    cuts++;
    return checkpoint;
  }

  @Override
  public void onRole(Replica replica) {}

  @Override
  public void onWritten(PartitionLog log, long writtenOffset) {}

  @Override
  public @Nullable ShardJournal journal() {
    return null;
  }

  @Override
  public Mirrors mirrors() {
    return mirrors;
  }
}
