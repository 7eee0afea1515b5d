package io.barnabas.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.record.CompressionType;
import io.barnabas.record.GrowingBuffer;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import net.jpountz.xxhash.XXHashFactory;

/** Builds batches as faulty clients do: invalid content, with a correct size and checksum. */
public final class BadBatches {
  public static final int MAX_TIMESTAMP = 35;
  private static final int RECORDS = RecordBatch.HEADER_BYTES;

  private BadBatches() {}

  /** Recomputes the batch's size and checksum. */
  public static ByteBuffer sealed(ByteBuffer batch) {
    CRC32C crc = new CRC32C();
    crc.update(batch.slice(21, batch.limit() - 21));
    return batch.putInt(8, batch.limit() - 12).putInt(17, (int) crc.getValue());
  }

  /** Compresses whatever follows the header of an uncompressed batch. */
  public static ByteBuffer compressed(ByteBuffer plain, CompressionType codec) {
    GrowingBuffer out = new GrowingBuffer(0, GrowingBuffer.UNBOUNDED);
    out.write(plain.slice(0, RECORDS));
    codec.compress(plain.duplicate().position(RECORDS), codec.defaultLevel(), out);
    return sealed(out.written().put(22, (byte) codec.id()));
  }

  /** An LZ4 batch whose frame has these two bytes as its descriptor. */
  public static ByteBuffer lz4(ByteBuffer plain, int flags, int blockSize) {
    ByteBuffer batch = compressed(plain, CompressionType.LZ4);
    batch.put(RECORDS + 4, (byte) flags).put(RECORDS + 5, (byte) blockSize);
    int hash = XXHashFactory.safeInstance().hash32().hash(batch, RECORDS + 4, 2, 0);
    return sealed(batch.put(RECORDS + 6, (byte) (hash >> 8)));
  }

  public static ByteBuffer linkedLz4(ByteBuffer plain) {
    return lz4(plain, 0x40, 0x40);
  }

  /** Records of one key with these offset deltas, under a header that counts them correctly. */
  public static ByteBuffer withOffsets(String key, int... deltas) {
    RecordBatchBuilder builder = new RecordBatchBuilder();
    for (int delta : deltas) {
      builder.add(new Record(delta, 1000, UTF_8.encode(key), UTF_8.encode("bad"), List.of()));
    }
    return sealed(builder.build().putInt(23, deltas.length - 1));
  }
}
