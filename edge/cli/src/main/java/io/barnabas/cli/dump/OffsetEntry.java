package io.barnabas.cli.dump;

import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An entry of an offset index: where in the log the batch is that ends with an offset. */
record OffsetEntry(long offset, int position) implements IndexDump.Entry {

  @Override
  public String text() {
    return "offset: " + offset + " position: " + position;
  }

  @Override
  public boolean mayFollow(IndexDump.Entry first) {
    return offset >= first.offset();
  }

  @Override
  public @Nullable String complaint(LogSide log) throws IOException {
    BatchFile.Located located = log.batches().at(position);
    if (located == null) {
      return "offset %d is said to be at %d, where the log has no batch"
          .formatted(offset, position);
    }
    RecordBatch batch = located.batch();
    long lastOffset =
        batch.magic() >= RecordBatch.MAGIC_V2 ? batch.lastOffset() : batch.baseOffset();
    return lastOffset == offset
        ? null
        : "offset %d is said to be at %d, where the log has offset %d"
            .formatted(offset, position, lastOffset);
  }
}
