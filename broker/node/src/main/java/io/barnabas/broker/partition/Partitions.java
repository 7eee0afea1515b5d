package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.Scrubber;
import io.barnabas.protocol.IsrChangeReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The way to a partition from any shard. A partition belongs to one shard for as long as the
 * process runs; the partitions of a topic go round the shards. Any thread that is a shard's may
 * call.
 */
public final class Partitions {
  private final List<ShardPartitions> shards;
  private final List<Shard> executors;
  private final AppendAllowances rooms = new AppendAllowances();
  private final ReplicaFaults faults = new ReplicaFaults();
  private final OfflinePartitions offline = new OfflinePartitions();

  public Partitions(List<ShardPartitions> shards) {
    this.shards = List.copyOf(shards);
    executors = shards.stream().map(ShardPartitions::shard).toList();
    this.shards.forEach(shard -> shard.join(rooms, faults));
  }

  /** What may be appended in each log directory. */
  public AppendAllowances rooms() {
    return rooms;
  }

  public ReplicaFaults faults() {
    return faults;
  }

  /** The partitions that can't be had. */
  public OfflinePartitions offline() {
    return offline;
  }

  /**
   * Asks a partition's leader. The answer comes back on the asking shard; it fails with what {@link
   * Failure} reads, among it that there is no such partition here.
   */
  public <R> CompletionStage<R> ask(
      Shard asker, TopicPartition partition, PartitionQuestion<R> question) {
    ShardPartitions owner = ownerOf(partition);
    return Stages.ask(asker, owner.shard(), () -> owner.ask(partition, question));
  }

  /**
   * As {@link #ask}, for what a producer wants to append: refused with KAFKA_STORAGE_ERROR where
   * the log directory has no more room than its reserve.
   */
  public <R> CompletionStage<R> askToAppend(
      Shard asker, TopicPartition partition, long bytes, PartitionQuestion<R> question) {
    ShardPartitions owner = ownerOf(partition);
    return Stages.ask(asker, owner.shard(), () -> owner.askToAppend(partition, bytes, question));
  }

  /** Begins to move a log; completes when a restart would go on with that. */
  public CompletionStage<Void> move(Shard asker, MoveOrder order) {
    TopicPartition name = order.target().topicPartition();
    ShardPartitions owner = ownerOf(name);
    order(name, it -> it.move(order));
    // Like a question, the order waits while the log opens or changes its place.
    PartitionQuestion<Void> turn = PartitionQuestion.toAny(_ -> Stages.done());
    return Stages.settled(Stages.askLater(asker, owner.shard(), () -> owner.ask(name, turn)))
        .thenCompose(_ -> Stages.askLater(asker, owner.shard(), () -> owner.moveRecorded(name)));
  }

  /** The shard that a partition belongs to, hosted or not. */
  public Shard shardOf(TopicPartition partition) {
    return ownerOf(partition).shard();
  }

  /** The controller has ended a leader epoch; the metadata have yet to say so. */
  public void onDeposed(TopicPartition partition, int leaderEpoch) {
    order(partition, owner -> owner.hosted(partition).ifPresent(it -> it.onDeposed(leaderEpoch)));
  }

  /** See {@link io.barnabas.replication.HandOver#begin}. */
  public void handOver(TopicPartition partition, IsrChangeReason reason, boolean drains) {
    order(partition, owner -> owner.hosted(partition).ifPresent(it -> it.handOver(reason, drains)));
  }

  /** Gives a partition's shard an order, behind what the caller gave it before. */
  public void order(TopicPartition partition, Consumer<ShardPartitions> message) {
    ShardPartitions owner = ownerOf(partition);
    owner.shard().execute(() -> message.accept(owner));
  }

  public boolean hasSeveralDirectories(Shard asker) {
    return shards.get(asker.index()).directoryCount() > 1;
  }

  /** All shards, in the order of their indexes. */
  public List<Shard> shards() {
    return executors;
  }

  public List<Scrubber.ShardLogs> logs() {
    return shards.stream().map(it -> new Scrubber.ShardLogs(it.shard(), it::logs)).toList();
  }

  /** Gives all shards the same order. */
  public void orderAll(Consumer<ShardPartitions> message) {
    shards.forEach(owner -> owner.shard().execute(() -> message.accept(owner)));
  }

  /**
   * Asks all shards the same; completes on the asking shard with their answers, in the order of the
   * shards.
   */
  public <R> CompletionStage<List<R>> askAll(
      Shard asker, Function<ShardPartitions, CompletionStage<R>> question) {
    List<CompletableFuture<R>> answers = new ArrayList<>();
    for (ShardPartitions owner : shards) {
      answers.add(
          Stages.askLater(asker, owner.shard(), () -> question.apply(owner)).toCompletableFuture());
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
  }

  ShardPartitions ownerOf(TopicPartition partition) {
    int spread = partition.topic().hashCode() + partition.partition();
    return shards.get(Math.floorMod(spread, shards.size()));
  }
}
