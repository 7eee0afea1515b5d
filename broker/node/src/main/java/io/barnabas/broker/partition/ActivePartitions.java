package io.barnabas.broker.partition;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Tasks;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.Inventory;
import io.barnabas.log.partition.PartitionLog;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which of a shard's partitions the periodic checks visit, and keeps totals over all
 * partitions. On a large node, an idle partition is skipped until it is used again. Background
 * changes, such as a flush or compaction, are noticed when {@link ShardHealth} next activates the
 * partition. Confined to one shard.
 */
public final class ActivePartitions {
  /**
   * With fewer partitions than this across all shards, visiting all of them is cheap, so none is
   * deactivated.
   */
  static final int LARGE_NODE = 1_000;

  private static final int VISITS_PER_TURN = 500;

  private final Collection<HostedPartition> all;
  private final List<Entry> active = new ArrayList<>();
  private Consumer<PartitionLog> limit = _ -> {};

  /**
   * By log directory, the partitions that were changed, added or removed since the last {@link
   * #takeChanges}.
   */
  private final Map<Path, Map<TopicPartition, Entry>> unwritten = new HashMap<>();

  /** The partitions that the current round of {@link #activateNext} has not reached yet. */
  private final Queue<HostedPartition> round = new ArrayDeque<>();

  private final List<Inventory.Folder> closed = new ArrayList<>();

  private long producerBytes;
  private long segmentBytes;

  /** Sums over all partitions of the shard. */
  public record Totals(int partitions, long producerBytes, long segmentBytes) {}

  /** The logs of a directory with new offsets, and the partitions that have left it. */
  public record Changes(List<CheckpointedOffsets> offsets, List<TopicPartition> gone) {}

  /** One partition's contribution to the totals, as last measured. */
  final class Entry {
    private final HostedPartition partition;
    private boolean isActive;
    private boolean wasUsed;
    private boolean isRemoved;

    private @Nullable CheckpointedOffsets offsets;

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

    void onMoved(LogIdentity from) {
      markUnwritten(from);
      markUnwritten(partition.identity());
      onUse();
    }

    private void markUnwritten(LogIdentity log) {
      if (!isRemoved) {
        unwritten
            .computeIfAbsent(log.directory(), _ -> new HashMap<>())
            .put(log.topicPartition(), this);
      }
    }

    boolean isRemoved() {
      return isRemoved;
    }

    void remove() {
      markUnwritten(partition.identity());
      isRemoved = true;
      partition.space().release();
      count(0, 0);
    }

    private void measure() {
      CheckpointedOffsets now = partition.offsets();
      if (!now.equals(offsets)) {
        offsets = now;
        markUnwritten(now.identity());
      }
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

  /** {@code all} is a live view of the shard's partitions. */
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

  /** Activates the next {@code 1/parts} of all partitions, in rotation. */
  void activateNext(long parts) {
    if (round.size() > all.size()) {
      round.removeIf(partition -> partition.activity().isRemoved);
    }
    if (round.isEmpty()) {
      round.addAll(all);
    }
    for (long left = Math.ceilDiv(all.size(), parts); left > 0 && !round.isEmpty(); left--) {
      round.remove().activity().activate();
    }
  }

  void activateAll() {
    all.forEach(partition -> partition.activity().activate());
  }

  /**
   * Deactivates the partitions that were not used since the last call and have no work in progress.
   */
  void deactivateIdle(int shards) {
    if ((long) all.size() * shards >= LARGE_NODE) {
      entries().removeIf(Entry::deactivateIfIdle);
    }
  }

  public Totals measure() {
    entries().forEach(Entry::measure);
    return new Totals(all.size(), producerBytes, segmentBytes);
  }

  /** Applies a limit to the active logs now, and to each idle log before its next use. */
  public void limitBy(Consumer<PartitionLog> newLimit) {
    limit = newLimit;
    entries().forEach(entry -> entry.partition.log().ifPresent(newLimit));
  }

  /** Returns the changes in a directory since the last call. */
  public Changes takeChanges(Path directory) {
    entries().forEach(Entry::measure);
    Changes changes = new Changes(new ArrayList<>(), new ArrayList<>());
    unwritten
        .getOrDefault(directory, Map.of())
        .forEach(
            (name, entry) -> {
              if (entry.isRemoved || !entry.partition.identity().directory().equals(directory)) {
                changes.gone().add(name);
              } else {
                entry.offsets = entry.partition.offsets();
                changes.offsets().add(entry.offsets);
              }
            });
    unwritten.remove(directory);
    return changes;
  }

  void onClosed(Inventory.Folder folder) {
    closed.add(folder);
  }

  /** The folders of the partitions that the shutdown has closed so far. */
  public List<Inventory.Folder> closed() {
    return List.copyOf(closed);
  }

  /** Visits all partitions after each interval, with pauses in which the shard serves requests. */
  void visitEvery(Tasks tasks, String task, long intervalMs, Consumer<HostedPartition> visit) {
    List<HostedPartition> left = new ArrayList<>();
    Supplier<CompletionStage<Long>> turn =
        () -> {
          if (left.isEmpty()) {
            left.addAll(all);
          }
          var part = left.subList(Math.max(0, left.size() - VISITS_PER_TURN), left.size());
          part.removeIf(it -> it.activity().isRemoved());
          Defects.guardEach(part, visit);
          part.clear();
          return CompletableFuture.completedStage(left.isEmpty() ? intervalMs : 1);
        };
    tasks.loop(task, Backoff.fixed(intervalMs), turn).runIn(intervalMs);
  }
}
