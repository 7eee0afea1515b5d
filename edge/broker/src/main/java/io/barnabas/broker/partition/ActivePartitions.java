package io.barnabas.broker.partition;

import io.barnabas.environment.Internal;
import io.barnabas.log.PartitionLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The partitions of a shard that periodic checks visit, and totals over all of them. On a large
 * shard an idle partition is left out until it is used. What changes without use, by a flush or a
 * compaction, is seen when {@link ShardHealth} activates all. To be used on the shard.
 */
@Internal
public final class ActivePartitions {
  /** Visiting fewer costs next to nothing. */
  static final int LARGE_SHARD = 1_000;

  private final Collection<HostedPartition> all;
  private final List<Entry> active = new ArrayList<>();
  private Consumer<PartitionLog> limit = _ -> {};
  private long offsetChanges;
  private long producerBytes;
  private long segmentBytes;

  /**
   * Sums over all partitions of the shard.
   *
   * @param offsetChanges goes up when the checkpoint files should say something else
   */
  public record Totals(int partitions, long offsetChanges, long producerBytes, long segmentBytes) {}

  /** A partition's part in the totals, as last measured. */
  final class Entry {
    private final HostedPartition partition;
    private boolean isActive;
    private boolean wasUsed;
    private boolean isRemoved;

    /** Offsets only rise, but for a truncation, which writes the checkpoints itself. */
    private long offsetSum = -1;

    private long ownProducerBytes;
    private long ownSegmentBytes;

    Entry(HostedPartition partition) {
      this.partition = partition;
    }

    void onUse() {
      wasUsed = true;
      if (activate()) {
        partition.log().ifPresent(limit);
      }
    }

    private boolean activate() {
      if (isActive || isRemoved) {
        return false;
      }
      isActive = true;
      return active.add(this);
    }

    void onMoved() {
      offsetChanges++;
    }

    boolean isRemoved() {
      return isRemoved;
    }

    void remove() {
      isRemoved = true;
      offsetChanges++;
      count(0, 0);
    }

    private void measure() {
      CheckpointedOffsets now = partition.offsets();
      long sum =
          now.recoveryPoint() + now.logStartOffset() + now.highWatermark() + now.cleanedOffset();
      offsetChanges += sum == offsetSum ? 0 : 1;
      offsetSum = sum;
      PartitionLog log = partition.log().orElse(null);
      count(
          log == null ? 0 : log.producers().heapBytes(),
          log == null ? 0 : log.segments().heapBytes());
    }

    private void count(long ofProducers, long ofSegments) {
      producerBytes += ofProducers - ownProducerBytes;
      segmentBytes += ofSegments - ownSegmentBytes;
      ownProducerBytes = ofProducers;
      ownSegmentBytes = ofSegments;
    }

    private boolean deactivateIfIdle() {
      isActive = wasUsed || !partition.isIdle();
      wasUsed = false;
      if (!isActive) {
        measure();
      }
      return !isActive;
    }
  }

  /**
   * @param all a view that follows their coming and going
   */
  ActivePartitions(Collection<HostedPartition> all) {
    this.all = all;
  }

  int hostedCount() {
    return all.size();
  }

  private List<Entry> entries() {
    active.removeIf(entry -> entry.isRemoved);
    return active;
  }

  List<HostedPartition> list() {
    return entries().stream().map(entry -> entry.partition).toList();
  }

  void activateAll() {
    all.forEach(partition -> partition.activity().activate());
  }

  /** Leaves out those that were not used since the last call, and have nothing under way. */
  void deactivateIdle() {
    if (all.size() >= LARGE_SHARD) {
      entries().removeIf(Entry::deactivateIfIdle);
    }
  }

  public Totals measure() {
    entries().forEach(Entry::measure);
    return new Totals(all.size(), offsetChanges, producerBytes, segmentBytes);
  }

  /** Sets the limits of the active logs now, and those of the others before their next use. */
  public void limitBy(Consumer<PartitionLog> newLimit) {
    limit = newLimit;
    entries().forEach(entry -> entry.partition.log().ifPresent(newLimit));
  }
}
