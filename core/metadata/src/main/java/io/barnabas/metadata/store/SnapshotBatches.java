package io.barnabas.metadata.store;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.message.SnapshotFooterRecord;
import io.barnabas.protocol.message.SnapshotHeaderRecord;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs an image into the batches of a snapshot, as KIP-630 has it: metadata records between a
 * control record that opens it and one that closes it.
 */
final class SnapshotBatches {
  private static final int RECORDS_PER_BATCH = 1000;
  private static final short HEADER_TYPE = 3;
  private static final short FOOTER_TYPE = 4;

  private final int epoch;
  private final long timestampMs;
  private final Sink sink;
  private long nextOffset;

  /** Takes the batches in their order. */
  interface Sink {
    void write(ByteBuffer batch) throws IOException;
  }

  private SnapshotBatches(int epoch, long timestampMs, Sink sink) {
    this.epoch = epoch;
    this.timestampMs = timestampMs;
    this.sink = sink;
  }

  static void write(ClusterImage image, int epoch, long timestampMs, Sink sink) throws IOException {
    SnapshotBatches batches = new SnapshotBatches(epoch, timestampMs, sink);
    batches.writeControl(HEADER_TYPE, new SnapshotHeaderRecord());
    batches.writeAll(image);
    batches.writeControl(FOOTER_TYPE, new SnapshotFooterRecord());
  }

  private void writeAll(ClusterImage image) throws IOException {
    List<Message> all = new ArrayList<>();
    image.forEachRecord(all::add);
    for (int from = 0; from < all.size(); from += RECORDS_PER_BATCH) {
      List<Message> some = all.subList(from, Math.min(from + RECORDS_PER_BATCH, all.size()));
      write(CommittedBatch.encode(nextOffset, epoch, timestampMs, some), some.size());
    }
  }

  private void writeControl(short type, Message value) throws IOException {
    MessageWriter out = new MessageWriter();
    value.write(out, (short) 0);
    ByteBuffer key = ByteBuffer.allocate(2 * Short.BYTES).putShort((short) 0).putShort(type);
    RecordBatchBuilder builder =
        new RecordBatchBuilder().baseOffset(nextOffset).partitionLeaderEpoch(epoch).control();
    write(builder.add(timestampMs, key.flip(), out.toOutbound().bytes()).build(), 1);
  }

  private void write(ByteBuffer batch, int records) throws IOException {
    sink.write(batch);
    nextOffset += records;
  }

  static boolean isFooter(RecordBatch batch) {
    if (!batch.isControl()) {
      return false;
    }
    RecordCursor record = batch.cursor(batch.sizeBytes());
    ByteBuffer key = record.next() ? record.key() : null;
    return key != null && key.getShort(key.position() + Short.BYTES) == FOOTER_TYPE;
  }
}
