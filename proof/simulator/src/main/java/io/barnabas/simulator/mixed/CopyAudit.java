package io.barnabas.simulator.mixed;

import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.StoredLog;
import io.barnabas.simulator.cluster.StoredLog.Stored;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares every replica of a promoted partition with its source, and with the promotion's report.
 */
record CopyAudit(Link link, Partition partition, Applications writers, boolean isFailover) {
  /**
   * Starts reading, and returns the action that compares the results. Only records below {@code
   * deletedBelow} may have been deleted.
   */
  Runnable begin(long deletedBelow) {
    SiteClient target = link.target();
    MirrorPartition.End report = link.noted(partition).end();
    long start = target.startOffset(partition);
    if (start > deletedBelow) {
      throw violation("starts at %d, though only %d were deleted".formatted(start, deletedBelow));
    }
    long end = target.endOffset(partition);
    if (end < report.offset()) {
      throw violation("ends at %d, before %s".formatted(end, report));
    }
    long from = Math.min(deletedBelow, report.offset());
    List<ReplicaRead> copies = readReplicas(from, end, false);
    List<ReplicaRead> visible =
        partition.topic().equals(TransactionWorkload.TOPIC)
            ? readReplicas(from, report.offset(), true)
            : List.of();
    ReplicaRead origin =
        link.source()
            .beginRead(partition, 0, deletedBelow, link.source().endOffset(partition), false);
    return () -> {
      StoredLog source = origin.await();
      compare(source, copies, deletedBelow, report);
      visible.forEach(it -> requireTransactions(source, it.await(), report));
      requireReported(source, Math.max(deletedBelow, source.endOffset()), report);
    };
  }

  private void compare(
      StoredLog source, List<ReplicaRead> copies, long deletedBelow, MirrorPartition.End report) {
    for (ReplicaRead read : copies) {
      StoredLog copy = read.await();
      writers.requireAcknowledged(
          partition, copy, deletedBelow, isFailover ? report.offset() : Long.MAX_VALUE);
      requireWithin(source, copy, deletedBelow, report.offset());
      requireWithin(copy, source, deletedBelow, report.offset());
    }
  }

  private List<ReplicaRead> readReplicas(long from, long end, boolean committed) {
    return IntStream.range(0, link.target().replicas(partition).size())
        .mapToObj(it -> link.target().beginRead(partition, it, from, end, committed))
        .toList();
  }

  private boolean isCompacted() {
    return link.isCompacted(partition.topic());
  }

  /**
   * Requires that {@code other} has every record of {@code one} in the range. Compaction may remove
   * records that are aborted, or superseded in either cluster.
   */
  private void requireWithin(StoredLog one, StoredLog other, long start, long end) {
    Map<Long, Stored> theirs = new HashMap<>();
    other.records(end).forEach(it -> theirs.put(it.offset(), it));
    Set<Long> committed = new HashSet<>(offsets(one.committed(end)));
    Map<ByteBuffer, Long> latest = new HashMap<>();
    Stream.of(one, other)
        .flatMap(log -> log.committed(Long.MAX_VALUE).stream())
        .forEach(it -> latest.merge(it.key(), it.offset(), Math::max));
    for (Stored record : one.records(end)) {
      Stored their = theirs.get(record.offset());
      boolean isObsolete =
          !record.isMarker()
              && (!committed.contains(record.offset())
                  || latest.getOrDefault(record.key(), -1L) > record.offset());
      if (their == null
          ? record.offset() >= start && !(isObsolete && isCompacted())
          : !content(their).equals(content(record))) {
        throw new Violation(
            "%s has %s, but %s has %s".formatted(one.name(), record, other.name(), their));
      }
    }
  }

  /** Strips the leader epoch, which differs between the clusters. */
  private static Stored content(Stored it) {
    return new Stored(
        it.offset(), -1, it.timestampMs(), it.transaction(), it.isMarker(), it.key(), it.value());
  }

  /**
   * Requires that transactions open at the promotion's end offset are aborted, and counted in its
   * report.
   */
  private void requireTransactions(
      StoredLog source, StoredLog visible, MirrorPartition.End report) {
    long end = report.offset();
    List<Long> read = offsets(visible.records(end));
    List<Long> committed = offsets(source.committed(end));
    if (!read.equals(committed)) {
      throw new Violation(
          "%s serves the transactions at %s, not %s".formatted(visible.name(), read, committed));
    }
    Map<Long, Boolean> isOpen = new HashMap<>();
    source.records(end).forEach(it -> isOpen.put(it.transaction(), !it.isMarker()));
    int open = Collections.frequency(isOpen.values(), true);
    if (!isCompacted() && open != report.abortedTransactions()) {
      throw violation("had %d open transactions, but %s".formatted(open, report));
    }
  }

  private void requireReported(StoredLog source, long sourceEnd, MirrorPartition.End report) {
    if (report.offset() > sourceEnd || report.sourceOffset() > sourceEnd) {
      throw violation("has %s, but its source ends at %d".formatted(report, sourceEnd));
    }
    List<Long> missing = new ArrayList<>(offsets(source.committed(Long.MAX_VALUE)));
    missing.removeAll(offsets(source.committed(report.offset())));
    if (!isFailover && (!missing.isEmpty() || report.abortedTransactions() > 0)) {
      throw violation("was cut over without %s: %s".formatted(missing, report));
    }
  }

  private static List<Long> offsets(List<Stored> records) {
    return records.stream().filter(it -> !it.isMarker()).map(Stored::offset).toList();
  }

  private Violation violation(String what) {
    return new Violation("%s of %s %s".formatted(partition, link.target(), what));
  }
}
