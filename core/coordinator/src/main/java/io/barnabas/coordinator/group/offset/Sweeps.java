package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the changes to offsets that no client asks for: by the clock, and when topics change. A
 * sweep decides a piece when the one before is committed, so that neither the shard nor the log is
 * held up.
 */
final class Sweeps {
  /** What is to be changed. */
  interface Rule {
    /**
     * Adds a group's records until the piece is full. It is asked again for a group with which that
     * happened, when the first ones are replayed.
     */
    void collect(String groupId, SweepBatch piece);
  }

  private static final Backoff RETRY = Backoff.fixed(1_000);

  private final CoordinatorContext context;
  private final Tasks tasks;
  private final KnownGroups groups;
  private final ExpiryRule expiry;
  private final long checkIntervalMs;
  private @Nullable Task expiring;

  Sweeps(CoordinatorContext context, KnownGroups groups, ExpiryRule expiry, long checkIntervalMs) {
    this.context = context;
    this.tasks = context.tasks();
    this.groups = groups;
    this.expiry = expiry;
    this.checkIntervalMs = checkIntervalMs;
  }

  /** From now on offsets expire. */
  void start() {
    Sweep sweep = new Sweep(() -> groups.all().stream().map(Group::groupId).toList(), expiry);
    expiring = tasks.loop("offset expiry", RETRY, () -> sweep.step(checkIntervalMs));
    expiring.runIn(checkIntervalMs);
  }

  void expireSoon() {
    if (expiring != null) {
      expiring.runWithin(0);
    }
  }

  void stop() {
    tasks.close();
  }

  /** Applies a rule to all groups that have offsets. */
  void runOnce(String name, Rule rule) {
    Sweep sweep = new Sweep(groups::idsWithOffsets, rule);
    tasks.loop(name, RETRY, () -> sweep.step(Task.IDLE)).runNow();
  }

  private final class Sweep {
    private final Supplier<List<String>> groupIds;
    private final Rule rule;

    /** Not a view: groups come and go meanwhile. */
    private List<String> left = List.of();

    Sweep(Supplier<List<String>> groupIds, Rule rule) {
      this.groupIds = groupIds;
      this.rule = rule;
    }

    /** Completes with the pause before the next piece, or the one after the last. */
    CompletionStage<Long> step(long lastPauseMs) {
      left = left.isEmpty() ? groupIds.get() : left;
      return context
          .ask(this::piece)
          .thenApply(
              rest -> {
                left = rest.isEmpty() ? List.of() : rest;
                return rest.isEmpty() ? lastPauseMs : 0;
              });
    }

    private Decision<List<String>> piece() {
      SweepBatch piece = new SweepBatch();
      int place = 0;
      while (place < left.size() && !piece.isLong()) {
        String groupId = left.get(place);
        Defects.guard(() -> rule.collect(groupId, piece));
        if (!piece.isFull()) {
          place++;
        }
      }
      return Decision.of(piece.records(), left.subList(place, left.size()));
    }
  }
}
