package io.barnabas.broker.partition;

import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the produced batches that wait for one log directory, oldest first. A waiting batch holds
 * request memory and blocks its connection's later responses, so a slow directory can stall the
 * others. Confined to one shard.
 */
public final class PendingWrites {
  /**
   * A directory may exceed its share of the request memory as long as it completes a write within
   * this interval.
   */
  private static final long LATE_NS = 500_000_000;

  private final Shard shard;
  private final IntSupplier directories;
  private @Nullable Write first;
  private @Nullable Write last;
  private long heldBytes;

  /**
   * When the first pending write reached the head of the list. Kept current only if there are
   * several directories.
   */
  private long progressNs;

  PendingWrites(Shard shard, IntSupplier directories) {
    this.shard = shard;
    this.directories = directories;
  }

  /** An append whose response can be sent before its write completes. */
  public abstract static class Producer {
    private @Nullable Write write;

    /**
     * Responds before the write completes. The log still uses the batch's buffer, and may still
     * write the batch.
     *
     * @param safeEndOffset a batch below it is acknowledged; any other fails with {@code why}
     */
    protected abstract void abandon(RefusedException why, long safeEndOffset);

    /** Called when the batch no longer waits for the disk, only for other replicas. */
    protected final void leaveDisk() {
      if (write != null) {
        write.unlink();
      }
    }
  }

  /** A node of a hand-written linked list, kept cheap because every produced batch needs one. */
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

    void abandon(long safeEndOffset) {
      if (!isAbandoned) {
        isAbandoned = true;
        producer.abandon(refusal(partition), safeEndOffset);
      }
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

  /**
   * A hung partition's writes are rejected only to protect other directories. With a single
   * directory, a retry would gain nothing.
   */
  private boolean holdsUpOthers(HostedPartition partition) {
    return partition.isHung() && directories.getAsInt() > 1;
  }

  private boolean exceedsShare() {
    int count = directories.getAsInt();
    return count > 1
        && heldBytes > shard.budget().perShard(Share.REQUESTS) / count
        && shard.clock().monotonicNs() - progressNs > LATE_NS;
  }

  /**
   * Fails long-waiting writes with a retriable error, if leadership was handed over or the writes
   * block other directories.
   */
  void abandonStuck() {
    long nowNs = shard.clock().monotonicNs();
    for (Write it = first; it != null && nowNs - it.sinceNs > LATE_NS; it = it.next) {
      if (it.partition.isHandedOver() || holdsUpOthers(it.partition)) {
        it.abandon(0);
      }
    }
  }

  /**
   * Ends all waiting writes of a partition: those below an offset with success, the others with a
   * retriable error.
   */
  void abandon(HostedPartition partition, long safeEndOffset) {
    for (Write it = first; it != null; it = it.next) {
      if (it.partition.equals(partition)) {
        it.abandon(safeEndOffset);
      }
    }
  }

  private static RefusedException refusal(HostedPartition partition) {
    return new RefusedException(
        ErrorCode.KAFKA_STORAGE_ERROR,
        partition.identity().directory() + " does not complete writes in time");
  }
}
