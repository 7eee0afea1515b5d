package io.barnabas.schedule;

import io.barnabas.protocol.schedule.PendingRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The pending records that result from replaying a schedule partition's log. If two records have
 * the same id, the higher offset wins. An open transaction blocks only the records that it
 * schedules, cancels, replaces or delivers.
 */
final class PendingRecords {
  static final long NO_TRANSACTION = -1;
  private static final long NO_RECORD = -1;

  /** The estimated heap size of a hash map entry with a boxed key and value. */
  private static final int MAPPED_BYTES = 100;

  final DueIndex index = new DueIndex();
  private final IdTable ids = new IdTable(index);
  private final Map<Long, Transaction> open = new LinkedHashMap<>();

  /** How many open transactions hold each committed record. */
  private final Map<Long, Integer> locks = new HashMap<>();

  // Follow-ups that have inherited an id. Any number may share it, until a later claim ends them.
  private final Map<IdTable.Id, NavigableSet<Long>> followUps = new HashMap<>();
  private final Map<Long, IdTable.Id> idsOfFollowUps = new HashMap<>();

  /**
   * A transaction's latest operation on an id.
   *
   * @param offset the offset of the operation
   * @param record the offset of the scheduled record, or {@link #NO_RECORD} for a cancellation
   */
  private record Claim(long offset, long record) {}

  private static final class Transaction {
    final LongStream.Builder scheduled = LongStream.builder();
    final Map<IdTable.Id, Claim> claims = new LinkedHashMap<>();

    /** The offsets of committed records that stop being pending if this transaction commits. */
    final List<Long> ended = new ArrayList<>();

    /** They count among the locks, because other transactions may lock and release them. */
    final List<Long> followUps = new ArrayList<>(0);

    long scheduledCount;
  }

  /** The producer is {@link #NO_TRANSACTION} unless the record is transactional. */
  void schedule(long producer, long offset, long dueMs, boolean isDelay, IdTable.@Nullable Id id) {
    index.add(offset, dueMs, isDelay, producer != NO_TRANSACTION);
    if (producer != NO_TRANSACTION) {
      Transaction transaction = transactionOf(producer);
      transaction.scheduled.add(offset);
      transaction.scheduledCount++;
    }
    if (id != null) {
      claim(producer, id, new Claim(offset, offset));
    }
  }

  /**
   * Gives the record just scheduled an id by which it can be cancelled, but which replaces nothing.
   */
  void inherit(long producer, long offset, IdTable.Id id) {
    followUps.computeIfAbsent(id, _ -> new TreeSet<>()).add(offset);
    idsOfFollowUps.put(offset, id);
    if (producer != NO_TRANSACTION) {
      transactionOf(producer).followUps.add(offset);
      locks.put(offset, 1);
    }
  }

  private List<Long> followUpsBelow(IdTable.Id id, long offset) {
    NavigableSet<Long> all = followUps.isEmpty() ? null : followUps.get(id);
    return all == null ? List.of() : List.copyOf(all.headSet(offset));
  }

  /**
   * The offsets that a cancellation would end, including those of open transactions. Some may not
   * be pending.
   */
  List<Long> offsetsOf(IdTable.Id id) {
    List<Long> offsets = new ArrayList<>(followUpsBelow(id, Long.MAX_VALUE));
    offsets.add(ids.offsetOf(id));
    open.values().stream()
        .map(it -> it.claims.get(id))
        .filter(Objects::nonNull)
        .forEach(it -> offsets.add(it.record()));
    return offsets;
  }

  /** Ends the records that a summary does not list. The cleaner may have removed their receipts. */
  void retain(PendingRange range) {
    long[] listed = range.offsets();
    for (long offset : index.offsetsIn(range.start(), range.end(), Integer.MAX_VALUE)) {
      if (Arrays.binarySearch(listed, offset) < 0) {
        remove(offset);
      }
    }
  }

  void cancel(long producer, long offset, IdTable.Id id) {
    claim(producer, id, new Claim(offset, NO_RECORD));
  }

  void end(long producer, long record) {
    if (producer == NO_TRANSACTION) {
      remove(record);
    } else {
      lock(transactionOf(producer), record);
    }
  }

  private Transaction transactionOf(long producer) {
    return open.computeIfAbsent(producer, _ -> new Transaction());
  }

  private void claim(long producer, IdTable.Id id, Claim claim) {
    if (producer == NO_TRANSACTION) {
      apply(id, claim);
      return;
    }
    Transaction transaction = transactionOf(producer);
    Claim earlier = transaction.claims.put(id, claim);
    if (earlier != null) {
      remove(earlier.record());
    }
    lock(transaction, ids.offsetOf(id));
    followUpsBelow(id, claim.offset()).forEach(it -> lock(transaction, it));
  }

  private void apply(IdTable.Id id, Claim claim) {
    remove(claim.record() == NO_RECORD ? ids.offsetOf(id) : ids.put(id, claim.record()));
    followUpsBelow(id, claim.offset()).forEach(this::remove);
    for (Transaction other : open.values()) {
      Claim rival = other.claims.get(id);
      if (rival != null && rival.offset() < claim.offset()) {
        other.claims.remove(id);
        remove(rival.record());
      } else if (rival != null) {
        lock(other, claim.record());
      }
    }
  }

  private void lock(Transaction transaction, long record) {
    if (index.contains(record)) {
      transaction.ended.add(record);
      locks.merge(record, 1, Integer::sum);
      index.hold(record, DueIndex.Hold.TRANSACTION, true);
    }
  }

  void onMarker(long producer, boolean isCommit) {
    Transaction transaction = open.remove(producer);
    if (transaction == null) {
      return;
    }
    transaction.followUps.forEach(this::unlock);
    transaction.scheduled.build().forEach(isCommit ? this::release : this::remove);
    for (long record : transaction.ended) {
      unlock(record);
      if (isCommit) {
        remove(record);
      } else {
        release(record);
      }
    }
    if (isCommit) {
      transaction.claims.forEach(this::apply);
    }
  }

  private void unlock(long record) {
    locks.computeIfPresent(record, (_, count) -> count == 1 ? null : count - 1);
  }

  private void release(long record) {
    index.hold(record, DueIndex.Hold.TRANSACTION, locks.containsKey(record));
  }

  void remove(long record) {
    if (record != NO_RECORD) {
      index.remove(record);
    }
    IdTable.Id inherited = idsOfFollowUps.isEmpty() ? null : idsOfFollowUps.remove(record);
    if (inherited != null) {
      followUps.computeIfPresent(
          inherited, (_, all) -> all.remove(record) && all.isEmpty() ? null : all);
    }
  }

  /** Counts the pending records, excluding those scheduled by open transactions. */
  long count() {
    return Math.max(
        0, index.size() - open.values().stream().mapToLong(it -> it.scheduledCount).sum());
  }

  /** Drops stale ids, then returns the estimated heap usage. */
  long heapBytes() {
    ids.sweep();
    long bytes = index.heapBytes() + ids.heapBytes() + 3L * MAPPED_BYTES * idsOfFollowUps.size();
    for (Transaction it : open.values()) {
      bytes +=
          Long.BYTES * it.scheduledCount
              + (long) MAPPED_BYTES * (it.claims.size() + it.ended.size());
    }
    return bytes;
  }
}
