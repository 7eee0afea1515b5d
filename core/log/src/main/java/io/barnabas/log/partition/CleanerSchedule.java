package io.barnabas.log.partition;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.compaction.CleaningPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Compacts the logs of one shard, one at a time, the dirtiest first. To be used on the shard. */
public final class CleanerSchedule {
  private final Shard shard;
  private final Function<Path, Lane> lanes;
  private final CleanerPool pool;
  private final Supplier<Collection<PartitionLog>> logs;
  private final Task rounds;

  /** A cleaning on a stalled disk outlasts its turn. */
  private final Set<PartitionLog> cleaning = new HashSet<>();

  /**
   * @param lane for the disk work, in slices; shards that share a disk thread by it take turns
   * @param logs that are open now, compacted or not
   */
  public CleanerSchedule(
      Shard shard, Lane lane, CleanerLimits limits, Supplier<Collection<PartitionLog>> logs) {
    this(shard, lane, new CleanerPool(shard, limits, 1), logs);
  }

  /** A schedule that takes turns with those of other shards. */
  public CleanerSchedule(
      Shard shard, Lane lane, CleanerPool pool, Supplier<Collection<PartitionLog>> logs) {
    this(shard, pool, logs, _ -> lane);
  }

  /** A schedule with a lane for each log directory. */
  public CleanerSchedule(
      Shard shard,
      CleanerPool pool,
      Supplier<Collection<PartitionLog>> logs,
      Function<Path, Lane> lanes) {
    this.shard = shard;
    this.lanes = lanes;
    this.pool = pool;
    this.logs = logs;
    rounds = new Tasks(shard).loop("log compaction", new Backoff(1_000, 30_000), this::inTurn);
    rounds.mayTake(Long.MAX_VALUE); // it waits for its turn, and for a throttle
  }

  /** A log and what would be done about it. */
  private record Job(PartitionLog log, CleaningPlan plan) {
    double urgency() {
      return plan.isOverdue() ? 1 + plan.dirtyRatio() : plan.dirtyRatio();
    }
  }

  /** Begins, and does not end as long as the shard runs. */
  public void start() {
    rounds.runIn(pool.limits().backoffMs());
  }

  /** Ends a pause, whose length may have been changed. Any thread. */
  public void wake() {
    shard.execute(() -> rounds.runWithin(0));
  }

  /** What failed is left for a while, as if there were nothing to do. */
  private CompletionStage<Long> inTurn() {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    pool.acquire(shard, () -> turn.complete(null));
    return turn.thenCompose(_ -> round())
        .whenComplete((_, _) -> pool.release())
        .thenApply(worked -> worked ? 0 : pool.limits().backoffMs());
  }

  private CompletionStage<Boolean> round() {
    List<PartitionLog> compacted =
        logs.get().stream()
            .filter(log -> log.config().retention().compact() && !cleaning.contains(log))
            .toList();
    List<Job> jobs = new ArrayList<>();
    return Stages.all(compacted, log -> plan(log, jobs)).thenCompose(_ -> cleanMostUrgent(jobs));
  }

  /** A log whose files can't be looked into has nothing to do for now. */
  private CompletionStage<Void> plan(PartitionLog log, List<Job> jobs) {
    return Stages.settled(
        onDiskOf(log, Optional.<CleaningPlan>empty(), log::planCleaning)
            .thenAccept(plan -> plan.ifPresent(found -> jobs.add(new Job(log, found)))));
  }

  private CompletionStage<Boolean> cleanMostUrgent(List<Job> jobs) {
    return jobs.stream()
        .max(Comparator.comparingDouble(Job::urgency))
        .map(job -> onDiskOf(job.log(), false, lane -> clean(job, lane)))
        .orElseGet(() -> CompletableFuture.completedStage(false));
  }

  private CompletionStage<Boolean> clean(Job job, Lane lane) {
    CompletionStage<Boolean> cleaned = job.log().clean(job.plan(), lane, pool::limits);
    cleaning.add(job.log());
    return cleaned.whenComplete((_, _) -> cleaning.remove(job.log()));
  }

  private <T> CompletionStage<T> onDiskOf(
      PartitionLog log, T ifStalled, Function<Lane, CompletionStage<T>> work) {
    Path directory = log.identity().directory();
    return new DiskWait(shard, directory)
        .orElse(ifStalled, () -> work.apply(lanes.apply(directory)));
  }
}
