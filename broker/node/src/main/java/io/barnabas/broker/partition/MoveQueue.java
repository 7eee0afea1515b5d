package io.barnabas.broker.partition;

import io.barnabas.replication.FutureReplica;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The moves of one shard's logs: one at a time copies, in the order in which they were wanted. A
 * move from or to a stalled disk gives up its turn.
 */
final class MoveQueue {
  private final Map<FutureReplica, BooleanSupplier> moves = new LinkedHashMap<>();
  private final Set<FutureReplica> started = new HashSet<>();

  void add(FutureReplica move, BooleanSupplier isStalled) {
    moves.put(move, isStalled);
    startNext();
  }

  /** A move has ended, or is not wanted any more. */
  void remove(FutureReplica move) {
    moves.remove(move);
    started.remove(move);
    startNext();
  }

  void startNext() {
    if (started.stream().allMatch(this::isStalled)) {
      moves.keySet().stream()
          .filter(it -> !isStalled(it))
          .findFirst()
          .filter(started::add)
          .ifPresent(FutureReplica::start);
    }
  }

  private boolean isStalled(FutureReplica move) {
    return Objects.requireNonNull(moves.get(move)).getAsBoolean();
  }
}
