package io.barnabas.network;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The open connections of one shard and what they share. One shard. */
final class ShardConnections {
  private static final long SWEEP_EVERY_MS = 1_000;

  private final NettyShard shard;
  private final ShardMemory memory;
  private final ShardMemory answerMemory;
  private final Strangers strangers;
  private final SlowReaders slowReaders;
  private final TurnEnd turnEnd;
  private final Set<NettyConnection> connections = new HashSet<>();
  private final Task sweeps;
  private long seenWakeUps;

  ShardConnections(
      NettyShard shard,
      RequestMemory memory,
      RequestMemory answerMemory,
      ResponseMemory responses,
      Strangers strangers) {
    slowReaders = new SlowReaders(responses);
    this.shard = shard;
    this.memory = new ShardMemory(memory, shard.budget().shards());
    this.answerMemory = new ShardMemory(answerMemory, shard.budget().shards());
    this.strangers = strangers;
    turnEnd = new TurnEnd(shard);
    sweeps = new Tasks(shard).loop("connection sweep", Backoff.fixed(SWEEP_EVERY_MS), this::sweep);
  }

  NettyShard shard() {
    return shard;
  }

  ShardMemory memory() {
    return memory;
  }

  /** For the responses to outbound requests. */
  ShardMemory answerMemory() {
    return answerMemory;
  }

  HeapFrames heap() {
    return shard.heap;
  }

  Strangers strangers() {
    return strangers;
  }

  SlowReaders slowReaders() {
    return slowReaders;
  }

  TurnEnd turnEnd() {
    return turnEnd;
  }

  void add(NettyConnection connection) {
    connections.add(connection);
    sweeps.runWithin(SWEEP_EVERY_MS);
  }

  void remove(NettyConnection connection) {
    connections.remove(connection);
    strangers.holds(connection, 0);
    slowReaders.holds(connection, 0);
  }

  /** Those that one listener accepted. */
  List<NettyConnection> of(Listener listener) {
    return connections.stream().filter(it -> it.listener() == listener).toList();
  }

  /** A shard without connections sleeps undisturbed. */
  private CompletionStage<Long> sweep() {
    long nowNs = shard.clock().monotonicNs();
    RequestMemory process = memory.process();
    boolean isHeapWanted = heap().wakeFirst();
    boolean areRequestsWaiting =
        isHeapWanted || process.hasWaiters() || process.wakeUps() != seenWakeUps;
    seenWakeUps = process.wakeUps();
    Defects.guardEach(connections, it -> it.sweep(nowNs, areRequestsWaiting, isHeapWanted));
    process.wakeIfFree();
    return CompletableFuture.completedStage(connections.isEmpty() ? Task.IDLE : SWEEP_EVERY_MS);
  }
}
