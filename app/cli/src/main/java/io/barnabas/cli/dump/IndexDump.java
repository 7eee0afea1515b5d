package io.barnabas.cli.dump;

import io.barnabas.cli.Console;
import io.barnabas.client.ClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows the entries of a segment's index, and checks each against the log. The file of an active
 * segment is longer than its entries; what follows them is zeros.
 */
record IndexDump(DumpOptions options, Console console, SegmentFile file) {
  private static final int OFFSET_ENTRY_BYTES = 8;
  private static final int TIME_ENTRY_BYTES = 12;

  /**
   * One entry; the file has its offset relative to the base offset. An index ascends by {@code
   * key}: the offset, or the timestamp.
   */
  private record Entry(long key, long offset, String text, Check check) {}

  private interface Check {
    /** What is wrong with an entry by the log; null when nothing is. */
    @Nullable String complaint(LogSide log) throws IOException;
  }

  /** An offset index says where in the log the batch is that ends with an offset. */
  void printOffsets() throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (ByteBuffer in = read(file.path(), OFFSET_ENTRY_BYTES); in.hasRemaining(); ) {
      long offset = file.baseOffset() + in.getInt();
      int position = in.getInt();
      String text = "offset: " + offset + " position: " + position;
      entries.add(new Entry(offset, offset, text, log -> log.checkPosition(offset, position)));
    }
    // Kafka's tool has no such line for a time index.
    if (entries.isEmpty()) {
      console.out().println(file.path() + " is empty.");
    } else {
      print(entries);
    }
  }

  /** A time index has the largest timestamp up to an offset. */
  void printTimes() throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (ByteBuffer in = read(file.path(), TIME_ENTRY_BYTES); in.hasRemaining(); ) {
      long timestampMs = in.getLong();
      long offset = file.baseOffset() + in.getInt();
      String text = "timestamp: " + timestampMs + " offset: " + offset;
      entries.add(new Entry(timestampMs, offset, text, log -> log.checkTime(offset, timestampMs)));
    }
    print(entries);
  }

  /**
   * Reads an index file whole; it is megabytes at most.
   *
   * @throws ClientException if it is not a whole number of entries
   */
  static ByteBuffer read(Path file, int entryBytes) throws IOException {
    ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(file));
    if (entries.limit() % entryBytes != 0) {
      throw new ClientException(
          "%s is corrupt: its %d bytes are not a whole number of entries of %d"
              .formatted(file, entries.limit(), entryBytes));
    }
    return entries;
  }

  private void print(List<Entry> entries) throws IOException {
    if (options.sanityCheckOnly) {
      if (!entries.isEmpty()) {
        checkSanity(entries.getFirst(), entries.getLast());
      }
      console.out().println(file.path() + " passed sanity check.");
      return;
    }
    try (BatchFile batches = BatchFile.open(file.sibling(".log"), Long.MAX_VALUE)) {
      LogSide log = new LogSide(batches);
      for (int i = 0; i < entries.size(); i++) {
        Entry entry = entries.get(i);
        if (i > 0 && entry.offset == file.baseOffset()) {
          return;
        }
        String complaint = entry.check.complaint(log);
        if (complaint != null) {
          console.err().println(file.path() + ": " + complaint);
        }
        if (!options.verifyOnly) {
          console.out().println(entry.text);
        }
      }
    }
  }

  /** What a broker looks at when it starts: the last entry alone. */
  private void checkSanity(Entry first, Entry last) {
    if (last.offset < file.baseOffset() || last.key < first.key) {
      throw new ClientException(
          "%s is corrupt: the last entry (%s) is below the first (%s) or the offset in the name"
              .formatted(file.path(), last.text, first.text));
    }
  }
}
