package io.barnabas.broker.partition;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The produced batches that wait for one log directory, oldest first. Each holds request memory,
 * and the later responses of its connection, which other directories need too. One shard.
 */
@Internal
public final class PendingWrites {
  /** A directory that completes writes more often may exceed its share of the request memory. */
  private static final long LATE_NS = 500_000_000;

  private final Shard shard;
  private final IntSupplier directories;
  private @Nullable Write first;
  private @Nullable Write last;
  private long heldBytes;

  /** When the oldest write became the oldest; kept only where there are other directories. */
  private long progressNs;

  PendingWrites(Shard shard, IntSupplier directories) {
    this.shard = shard;
    this.directories = directories;
  }

  /** An append that can be answered before its write ends. */
  public abstract static class Producer {
    private @Nullable Write write;

    /** The producer is to retry. The log still reads the batch, and may yet write it. */
    protected abstract void abandon(RefusedException why);

    /** The batch only waits for other replicas from now on. */
    protected final void leaveDisk() {
      if (write != null) {
        write.unlink();
      }
    }
  }

  /** Linked by hand: there is one for each produced batch. */
  private final class Write {
    final HostedPartition partition;
    final Producer producer;
    final long bytes;
    final long sinceNs = shard.clock().monotonicNs();
    @Nullable Write previous = last;
    @Nullable Write next;
    boolean isAbandoned;

    Write(HostedPartition partition, Producer producer, long bytes) {
      this.partition = partition;
      this.producer = producer;
      this.bytes = bytes;
    }

    void link() {
      if (previous == null) {
        first = this;
        progressNs = sinceNs;
      } else {
        previous.next = this;
      }
      last = this;
      producer.write = this;
      heldBytes += bytes;
    }

    void unlink() {
      if (previous == null) {
        first = next;
        if (next != null && directories.getAsInt() > 1) {
          progressNs = shard.clock().monotonicNs();
        }
      } else {
        previous.next = next;
      }
      if (next == null) {
        last = previous;
      } else {
        next.previous = previous;
      }
      producer.write = null;
      heldBytes -= bytes;
    }
  }

  <R> CompletionStage<R> append(
      HostedPartition partition, long bytes, PartitionQuestion<R> question) {
    if (holdsUpOthers(partition) || exceedsShare()) {
      return CompletableFuture.failedStage(refusal(partition));
    }
    if (!(question instanceof Producer producer)) {
      return question.putTo(partition.life());
    }
    new Write(partition, producer, bytes).link();
    CompletionStage<R> appended = question.putTo(partition.life());
    Stages.whenDone(appended, (_, _) -> producer.leaveDisk());
    return appended;
  }

  /** On the only disk of the only leader, a retry would gain nothing. */
  private boolean holdsUpOthers(HostedPartition partition) {
    return partition.isHung() && directories.getAsInt() > 1;
  }

  private boolean exceedsShare() {
    int count = directories.getAsInt();
    return count > 1
        && heldBytes > shard.budget().perShard(Share.REQUESTS) / count
        && shard.clock().monotonicNs() - progressNs > LATE_NS;
  }

  /** Answers the producers that have waited long, and had better retry. */
  void abandonStuck() {
    long nowNs = shard.clock().monotonicNs();
    for (Write it = first; it != null && nowNs - it.sinceNs > LATE_NS; it = it.next) {
      if (!it.isAbandoned && (it.partition.isHandedOver() || holdsUpOthers(it.partition))) {
        it.isAbandoned = true;
        it.producer.abandon(refusal(it.partition));
      }
    }
  }

  private static RefusedException refusal(HostedPartition partition) {
    return new RefusedException(
        ErrorCode.KAFKA_STORAGE_ERROR,
        partition.identity().directory() + " does not complete writes in time");
  }
}
