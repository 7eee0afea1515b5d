package io.barnabas.broker.fetch;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.WaitTicket;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One wait of a fetch: until enough bytes have come to its partitions, one of them has gone away,
 * or the time is up. Use it once, on the connection's shard.
 */
final class DataWait {
  private static final long POLL_MS = 10;
  private static final int POLLED_PER_MS = 8;

  private final Partitions partitions;
  private final Shard shard;
  private final Reader reader;
  private final Consumer<Collection<FetchTarget>> onEnd;

  /** This wait's own: taking it back can't take back a later wait of the same fetch. */
  private final WaitTicket ticket = new WaitTicket();

  private final Set<FetchTarget> asleep = new LinkedHashSet<>();
  private final Set<FetchTarget> changed = new LinkedHashSet<>();
  private long bytesToCome;
  private @Nullable Timer timer;
  private boolean ended;

  /**
   * @param onEnd called once, with the targets at which something has happened
   */
  DataWait(
      Partitions partitions,
      Shard shard,
      Reader reader,
      long bytesToCome,
      Consumer<Collection<FetchTarget>> onEnd) {
    this.partitions = partitions;
    this.shard = shard;
    this.reader = reader;
    this.bytesToCome = bytesToCome;
    this.onEnd = onEnd;
  }

  /**
   * Begins to wait; ends at once where enough has come since the targets were read, and soon where
   * one is pending.
   */
  void start(List<FetchTarget> targets, long maxMs) {
    for (FetchTarget target : targets) {
      if (!reader.isFollower() && target.isPending()) {
        changed.add(target);
      }
    }
    long pollMs = changed.isEmpty() ? maxMs : POLL_MS + targets.size() / POLLED_PER_MS;
    timer = shard.timers().schedule(Math.min(maxMs, pollMs), this::end);
    for (FetchTarget target : targets) {
      ReplicaRead read = target.read();
      if (read != null && !ended) {
        awaitAt(target, read.mark());
      }
    }
  }

  private void awaitAt(FetchTarget target, long mark) {
    TopicPartition partition = target.partition();
    if (partition != null) {
      asleep.add(target);
      Stages.whenDone(
          partitions.<Long>ask(
              shard,
              partition,
              PartitionQuestion.toAny(replica -> replica.whenReadable(ticket, mark, reader))),
          (newMark, failure) -> onMore(target, mark, newMark, failure));
    }
  }

  private void onMore(
      FetchTarget target, long mark, @Nullable Long newMark, @Nullable Throwable failure) {
    if (ended) {
      return;
    }
    asleep.remove(target);
    changed.add(target);
    if (newMark == null || failure != null) {
      // The partition went away; reading it again tells how.
      end();
      return;
    }
    bytesToCome -= newMark - mark;
    if (bytesToCome > 0) {
      awaitAt(target, newMark);
    } else if (reader.isFollower()) {
      // Partitions that are written in this turn go along, or they would wait for its next sync.
      shard.execute(this::end);
    } else {
      end();
    }
  }

  /** Ends the wait, if it has not ended. */
  void end() {
    if (ended) {
      return;
    }
    ended = true;
    if (timer != null) {
      timer.cancel();
    }
    for (FetchTarget target : asleep) {
      TopicPartition partition = target.partition();
      if (partition != null) {
        partitions.tell(partition, replica -> replica.forget(ticket));
      }
    }
    onEnd.accept(changed);
  }
}
