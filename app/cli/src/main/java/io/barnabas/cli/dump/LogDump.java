package io.barnabas.cli.dump;

import io.barnabas.cli.Console;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.legacy.LegacyMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Shows the batches of a log file or a snapshot of the metadata, and where it is corrupt. */
final class LogDump {
  private static final int MAX_EXPANDED_BYTES =
      (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 3);

  private static final int MAX_ATTEMPTS = 5;

  private final DumpOptions options;
  private final Console console;
  private final BatchText text;

  /** Where the next batch of the log is, and the least offset that it may have. */
  private long position;

  private long nextOffset = -1;

  LogDump(DumpOptions options, Console console) {
    this.options = options;
    this.console = console;
    this.text = new BatchText(options);
  }

  /** Shows the batches of a file. */
  void print(Path file) throws IOException {
    print(file, 0, options.maxBytes);
  }

  /** Shows the batches in a part of a file. */
  void print(Path file, long start, long end) throws IOException {
    try (BatchFile batches = BatchFile.open(file, end)) {
      printWhole(file, batches, start);
      if (batches.trailingBytes() > 0 && options.maxBytes == Long.MAX_VALUE) {
        reportTrailing(file, batches);
      }
    }
  }

  /**
   * Shows a segment of a log: the batches of its file, and behind them those that only the journal
   * has.
   */
  void print(SegmentFile segment) throws IOException {
    Optional<JournaledLog> journaled = JournaledLog.of(segment.path());
    if (journaled.isEmpty() || options.maxBytes != Long.MAX_VALUE) {
      print(segment.path());
      return;
    }
    nextOffset = segment.baseOffset();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      // The journal first: what leaves it after that is in the file.
      List<RecoveredAppend> appends = journaled.get().appends(segment.baseOffset());
      try (BatchFile batches = BatchFile.open(segment.path(), Long.MAX_VALUE)) {
        printWhole(segment.path(), batches, position);
        boolean goesOn =
            appends.stream().anyMatch(append -> append.span().nextOffset() > nextOffset);
        if (!goesOn && batches.trailingBytes() > 0) {
          reportTrailing(segment.path(), batches);
        }
      }
      if (printJournaled(appends)) {
        return;
      }
    }
    console.err().println(segment.path() + ": the journal has more, which can't be read");
  }

  private void printWhole(Path file, BatchFile batches, long start) throws IOException {
    position = start;
    for (RecordBatch next = batches.at(start); next != null; next = batches.next()) {
      print(file, next);
    }
  }

  /** Shows what follows; false if a running broker has used a journal's file again meanwhile. */
  private boolean printJournaled(List<RecoveredAppend> appends) throws IOException {
    for (RecoveredAppend append : appends) {
      long end = append.span().nextOffset();
      if (end <= nextOffset) {
        continue;
      }
      try (BatchFile batches =
          BatchFile.open(append.file(), append.position() + append.sizeBytes())) {
        RecordBatch next = batches.at(append.position());
        while (next != null && nextOffset < end && next.isCrcValid()) {
          if (next.baseOffset() >= nextOffset && next.nextOffset() <= end) {
            print(append.file(), next);
          }
          next = batches.next();
        }
      }
      if (nextOffset < end) {
        return false;
      }
    }
    return true;
  }

  private void print(Path file, RecordBatch batch) {
    console.out().println(text.batch(position, batch));
    reportDamage(file, batch);
    reportBackwards(file, batch);
    nextOffset = batch.nextOffset();
    position += batch.sizeBytes();
    if (options.showsRecords()) {
      printRecords(batch);
    }
  }

  private void reportTrailing(Path file, BatchFile batches) {
    console
        .out()
        .println(
            "Found %d invalid bytes at the end of %s"
                .formatted(batches.trailingBytes(), file.getFileName()));
    console
        .err()
        .println("%s: at position %d there is no whole batch".formatted(file, batches.position()));
  }

  private void reportDamage(Path file, RecordBatch batch) {
    if (!batch.isCrcValid()) {
      console
          .err()
          .println(
              "%s: the batch at position %d, of offset %d, is corrupt: its checksum is wrong"
                  .formatted(file, position, batch.baseOffset()));
    }
  }

  private void reportBackwards(Path file, RecordBatch batch) {
    if (batch.baseOffset() < nextOffset) {
      console
          .err()
          .println(
              "%s: a batch with offset %d comes after offset %d"
                  .formatted(file, batch.baseOffset(), nextOffset - 1));
    }
  }

  private void printRecords(RecordBatch batch) {
    if (batch.isControl() && options.skipRecordMetadata) {
      return;
    }
    try {
      for (Record record : recordsOf(batch)) {
        console.out().println(text.record(batch, record));
      }
    } catch (InvalidBatchException e) {
      console.out().println("| the records can't be read: " + e.getMessage());
    }
  }

  private static Iterable<Record> recordsOf(RecordBatch batch) {
    return batch.magic() >= RecordBatch.MAGIC_V2
        ? batch.records(MAX_EXPANDED_BYTES)
        : LegacyMessages.read(batch, MAX_EXPANDED_BYTES);
  }
}
