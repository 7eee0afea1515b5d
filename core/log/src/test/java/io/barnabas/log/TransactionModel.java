package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log with transactions beside a plain list of what was appended to it. The list knows no state
 * of producers: the fate of a record is that of the next marker of its producer.
 */
final class TransactionModel {
  private static final int PRODUCERS = 4;

  private final SeededRandomness chance;
  private final LogFixture fixture;
  private final List<Entry> entries = new ArrayList<>();
  private PartitionLog log;
  private long flushedTo;
  private int appended;

  /**
   * One offset of the log.
   *
   * @param producer -1 for none
   * @param value null for a marker
   * @param committed of a marker
   */
  private record Entry(
      long baseOffset, int producer, int epoch, @Nullable String value, boolean committed) {
    boolean isMarker() {
      return value == null;
    }
  }

  TransactionModel(long seed, boolean journaled) {
    chance = new SeededRandomness(seed);
    fixture = LogFixture.forModel(seed + 1, journaled);
    log = fixture.open(LogFixture.segmentsOf(400 + chance.nextInt(1500)), StartPoint.UNKNOWN);
  }

  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      switch (chance.nextInt(24)) {
        case 0 -> flush();
        case 1 -> truncate();
        case 2 -> deleteRecords();
        case 3 -> restart();
        case 4 -> crash();
        case 5, 6, 7 -> check(offsetInLog());
        case 8, 9, 10, 11, 12 -> end(chance.nextInt(PRODUCERS));
        case 13 -> append(-1);
        default -> append(chance.nextInt(PRODUCERS));
      }
    }
    crash();
    for (int producer = 0; producer < PRODUCERS; producer++) {
      end(producer);
    }
    assertThat(log.lastStableOffset()).isEqualTo(log.logEndOffset());
    check(log.logStartOffset());
  }

  private void append(int producer) {
    if (isHalfForgotten(producer)) {
      mark(producer, epochOf(producer) + 1, false); // the client begins a new epoch
    }
    long baseOffset = entries.size();
    int epoch = epochOf(producer);
    int sequence = sequenceOf(producer, epoch);
    String[] values = new String[1 + chance.nextInt(3)];
    for (int i = 0; i < values.length; i++) {
      values[i] = appended++ + "-" + "x".repeat(chance.nextInt(60));
      entries.add(new Entry(baseOffset, producer, epoch, values[i], false));
    }
    if (producer < 0) {
      fixture.append(log, LogFixture.batch(values));
    } else {
      fixture.appendInTransaction(log, LogFixture.transactional(producer, epoch, sequence, values));
    }
  }

  /** After a crash the log may have a producer's marker, and none of the records before it. */
  private boolean isHalfForgotten(int producer) {
    return sequenceOf(producer, epochOf(producer)) > 0
        && log.activeProducer(producer).filter(known -> known.lastSequence() < 0).isPresent();
  }

  private int epochOf(int producer) {
    return entries.stream()
        .filter(entry -> entry.producer() == producer)
        .mapToInt(Entry::epoch)
        .max()
        .orElse(0);
  }

  private int sequenceOf(int producer, int epoch) {
    return (int)
        entries.stream()
            .filter(e -> e.producer() == producer && e.epoch() == epoch && !e.isMarker())
            .count();
  }

  /** With the epoch of the transaction or, as newer coordinators do, with the next one. */
  private void end(int producer) {
    mark(producer, epochOf(producer) + chance.nextInt(2), chance.nextInt(2) == 0);
  }

  private void mark(int producer, int epoch, boolean committed) {
    entries.add(new Entry(entries.size(), producer, epoch, null, committed));
    fixture.end(log, producer, epoch, committed);
  }

  private void flush() {
    fixture.await(log.flush());
    flushedTo = entries.size();
  }

  private void truncate() {
    long start = log.logStartOffset();
    long offset = start + chance.nextLong(entries.size() - start + 1);
    fixture.await(log.truncateTo(offset));
    long end = offset < entries.size() ? entries.get((int) offset).baseOffset() : entries.size();
    cutTo(Math.max(end, start));
    flushedTo = Math.min(flushedTo, entries.size());
    checkAll();
  }

  private void cutTo(long end) {
    entries.subList((int) end, entries.size()).clear();
    log.advanceHighWatermark(log.writtenOffset());
  }

  private void deleteRecords() {
    fixture.await(log.deleteRecordsBefore(offsetInLog()));
    checkAll();
  }

  private void restart() {
    log = fixture.restart(log);
    flushedTo = entries.size();
    cutTo(entries.size());
    checkAll();
  }

  private void crash() {
    long sureEnd = fixture.journaled ? log.writtenOffset() : flushedTo;
    log =
        chance.nextInt(3) == 0
            ? fixture.crashTwice(log, chance.nextLong(5_000_000))
            : fixture.crash(log);
    assertThat(log.logEndOffset()).isBetween(sureEnd, (long) entries.size());
    cutTo(log.logEndOffset());
    checkAll();
  }

  private long offsetInLog() {
    long start = log.logStartOffset();
    return start + chance.nextLong(log.highWatermark() - start + 1);
  }

  private void checkAll() {
    assertThat(log.logEndOffset()).isEqualTo(entries.size());
    check(log.logStartOffset());
  }

  private void check(long fromOffset) {
    // A crash may take what was known of transactions whose records are all deleted.
    assertThat(log.lastStableOffset())
        .isIn(stableEndFrom(0), stableEndFrom((int) log.logStartOffset()));
    List<String> found = new ArrayList<>();
    for (RecordBatch batch :
        CommittedReader.read(fixture, log, fromOffset, 1 + chance.nextInt(800))) {
      found.addAll(LogFixture.values(batch));
    }
    assertThat(found).isEqualTo(committedFrom(fromOffset));
  }

  /** Where the first record is whose producer has written no marker since. */
  private long stableEndFrom(int firstOffset) {
    for (int offset = firstOffset; offset < entries.size(); offset++) {
      Entry entry = entries.get(offset);
      if (entry.producer() >= 0 && !entry.isMarker() && markerAfter(offset) == null) {
        return Math.max(offset, log.logStartOffset());
      }
    }
    return entries.size();
  }

  private @Nullable Entry markerAfter(int offset) {
    int producer = entries.get(offset).producer();
    return entries.subList(offset, entries.size()).stream()
        .filter(entry -> entry.producer() == producer && entry.isMarker())
        .findFirst()
        .orElse(null);
  }

  /** From the batch that holds the offset on: it is read whole. */
  private List<String> committedFrom(long fromOffset) {
    List<String> values = new ArrayList<>();
    int from = fromOffset < entries.size() ? (int) entries.get((int) fromOffset).baseOffset() : 0;
    long end = log.lastStableOffset();
    for (int offset = from; fromOffset < end && offset < end; offset++) {
      Entry entry = entries.get(offset);
      Entry marker = entry.producer() < 0 ? null : markerAfter(offset);
      if (entry.value() != null && (marker == null || marker.committed())) {
        values.add(entry.value());
      }
    }
    return values;
  }
}
