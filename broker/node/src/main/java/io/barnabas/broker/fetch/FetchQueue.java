package io.barnabas.broker.fetch;

import io.barnabas.environment.Shard;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;

/**
 * Limits the number of partitions in concurrent consumer fetches, because each partition costs
 * heap. Fetches beyond the limit are queued. Confined to one shard.
 */
final class FetchQueue {
  /** Fetches with at most this many partitions bypass the queue. */
  static final int FEW_PARTITIONS = 16;

  /** Several times the heap that a fetched partition actually needs. */
  private static final int HEAP_BYTES_PER_PARTITION = 4 << 10;

  private static final long TURN_MS = 100;

  private final Shard shard;
  private final Queue<Turn> waiting = new ArrayDeque<>();
  private final Map<Turn, FetchExecution> running = new LinkedHashMap<>();
  private long freePartitions;
  private boolean isTimerSet;

  FetchQueue(Shard shard) {
    this.shard = shard;
    freePartitions =
        shard.budget().heapBytes() / HEAP_BYTES_PER_PARTITION / shard.budget().shards();
  }

  private record Turn(int partitions, Function<Runnable, FetchExecution> execution) {}

  /**
   * Starts a fetch as soon as there is room.
   *
   * @param execution creates the fetch, given a callback to run when the response is ready
   */
  void submit(int partitions, Function<Runnable, FetchExecution> execution) {
    waiting.add(new Turn(partitions, execution));
    admit();
  }

  private void admit() {
    while (!waiting.isEmpty()
        && (running.isEmpty() || waiting.element().partitions() <= freePartitions)) {
      Turn turn = waiting.remove();
      FetchExecution execution = turn.execution().apply(() -> shard.execute(() -> end(turn)));
      freePartitions -= turn.partitions();
      running.put(turn, execution);
      execution.start();
    }
    if (!waiting.isEmpty() && !isTimerSet) {
      isTimerSet = true;
      shard.timers().schedule(TURN_MS, this::endLongPolls);
    }
  }

  private void end(Turn turn) {
    running.remove(turn);
    freePartitions += turn.partitions();
    admit();
  }

  private void endLongPolls() {
    isTimerSet = false;
    if (!waiting.isEmpty()) {
      List.copyOf(running.values()).forEach(FetchExecution::stop);
    }
  }
}
