package io.barnabas.broker.fetch;

import io.barnabas.environment.Shard;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;

/**
 * Bounds the partitions that consumers' fetches read or wait for at once: each costs heap. Fetches
 * beyond the bound take turns. One shard.
 */
final class FetchQueue {
  /** Fetches of up to so many partitions need no turn. */
  static final int FEW_PARTITIONS = 16;

  /** Several times what one takes. */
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
   * Starts a fetch in its turn.
   *
   * @param execution makes the fetch, given what it has to run when its response is ready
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
