package io.barnabas.log.segment;

import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Walks over the batches of a log file, reading their headers only unless a whole batch is asked
 * for. Stops at what cannot be a batch. Blocking.
 */
public final class BatchScanner {
  /** Enough for what lies between two index entries, mostly. */
  private static final int WINDOW_BYTES = 4096;

  private static final int LEGACY_MIN_BYTES = 26;
  private static final int STREAM_BYTES = 64 << 10;
  private static final int CHECKED_FROM = 21;
  private static final int LEGACY_CHECKED_FROM = 16;

  private final long limit;
  private VolumeFile file;
  private long position;
  private int sizeBytes;
  private ByteBuffer window;
  private long windowStart;
  private ByteBuffer rest = ByteBuffer.allocate(0);
  private @Nullable PeekedBytes peeked;

  /** Scans from the start of a batch up to a limit not above the file's size. */
  public BatchScanner(VolumeFile file, long position, long limit) {
    this(file, position, limit, WINDOW_BYTES);
  }

  /** The same for one who reads all bytes. */
  public static BatchScanner streaming(VolumeFile file, long position, long limit) {
    return new BatchScanner(file, position, limit, STREAM_BYTES);
  }

  /**
   * The same for one who only verifies checksums, and uses no other file meanwhile: nothing but
   * headers is copied.
   *
   * @param held a part of the file that is in memory, or null
   */
  public static BatchScanner verifying(
      VolumeFile file, @Nullable MemoryFile held, long position, long limit) {
    BatchScanner scanner = new BatchScanner(file, position, limit, RecordBatch.HEADER_BYTES);
    scanner.peeked = new PeekedBytes(file, held, limit);
    return scanner;
  }

  private BatchScanner(VolumeFile file, long position, long limit, int windowBytes) {
    this.window =
        ByteBuffer.allocate(Math.clamp(limit - position, RecordBatch.HEADER_BYTES, windowBytes))
            .limit(0);
    this.file = file;
    this.position = position;
    this.limit = limit;
  }

  /** Goes on with the same file after it was opened again, and keeps what it has read ahead. */
  public void resume(VolumeFile reopened) {
    file = reopened;
  }

  /**
   * The next batch, of which only the header may be looked at; null when the limit is reached or
   * what follows is no batch that ends before it.
   */
  public @Nullable RecordBatch next() throws IOException {
    long start = end();
    if (limit - start < LEGACY_MIN_BYTES) {
      return null;
    }
    RecordBatch batch = load(start, (int) Math.min(RecordBatch.HEADER_BYTES, limit - start));
    if (!isPlausible(batch, limit - start)) {
      return null;
    }
    position = start;
    sizeBytes = batch.sizeBytes();
    return batch;
  }

  /**
   * Whether what {@link #next} gave no batch for may be one of which only the first part lies
   * before the limit.
   */
  public boolean isCutOff() throws IOException {
    long available = limit - end();
    if (available < LEGACY_MIN_BYTES) {
      return available > 0;
    }
    RecordBatch batch = load(end(), (int) Math.min(RecordBatch.HEADER_BYTES, available));
    return hasKnownMagic(batch) && batch.sizeBytes() > available;
  }

  private static boolean hasKnownMagic(RecordBatch batch) {
    return batch.magic() >= 0 && batch.magic() <= RecordBatch.MAGIC_V2;
  }

  private static boolean isPlausible(RecordBatch batch, long available) {
    byte magic = batch.magic();
    if (!hasKnownMagic(batch)) {
      return false;
    }
    int least = magic == RecordBatch.MAGIC_V2 ? RecordBatch.HEADER_BYTES : LEGACY_MIN_BYTES;
    return batch.sizeBytes() >= least
        && batch.sizeBytes() <= available
        && batch.lastOffsetDelta() >= 0;
  }

  /** The batch that {@link #next} gave last, with all its bytes; they are valid until the next. */
  public RecordBatch whole() throws IOException {
    return load(position, sizeBytes);
  }

  /**
   * Checks the batch that {@link #next} gave last without holding all of it; its header stays
   * readable.
   */
  public boolean hasValidChecksum() throws IOException {
    RecordBatch header = load(position, Math.min(RecordBatch.HEADER_BYTES, sizeBytes));
    Checksum checksum = header.isLegacy() ? new CRC32() : new CRC32C();
    long from = position + (header.isLegacy() ? LEGACY_CHECKED_FROM : CHECKED_FROM);
    long at = Math.min(end(), windowStart + window.limit());
    checksum.update(window.array(), (int) (from - windowStart), (int) (at - from));
    while (at < end()) {
      ByteBuffer bytes = bytesAt(at, (int) Math.min(STREAM_BYTES, end() - at));
      if (!bytes.hasRemaining()) {
        return false;
      }
      at += bytes.remaining();
      checksum.update(bytes);
    }
    return (int) checksum.getValue() == header.crc();
  }

  private ByteBuffer bytesAt(long from, int maxBytes) throws IOException {
    if (peeked != null) {
      return peeked.at(from, maxBytes);
    }
    if (rest.capacity() < maxBytes) {
      rest = ByteBuffer.allocate(maxBytes);
    }
    file.read(rest.clear().limit(maxBytes), from);
    return rest.flip();
  }

  /** Where in the file the batch that {@link #next} gave last begins. */
  public long position() {
    return position;
  }

  /** Where in the file the batch that {@link #next} gave last ends. */
  public long end() {
    return position + sizeBytes;
  }

  /** How far it may read for the current batch and the next header. */
  public long readEnd() {
    return end() + Math.max(window.capacity(), sizeBytes);
  }

  /** The length lies before the limit, so that no more is reserved than is there. */
  private RecordBatch load(long from, int lengthBytes) throws IOException {
    if (from < windowStart || from + lengthBytes > windowStart + window.limit()) {
      if (lengthBytes > window.capacity()) {
        window = rest; // the heap may not hold the old and the new window
        window = ByteBuffer.allocate(lengthBytes);
      }
      window.clear().limit((int) Math.min(window.capacity(), limit - from));
      if (peeked == null) {
        file.read(window, from);
      } else {
        peeked.copyTo(window, from);
      }
      window.flip();
      windowStart = from;
      if (window.limit() < lengthBytes) {
        throw new MalformedFileException(file.path(), "shorter than it was");
      }
    }
    return RecordBatch.at(window, (int) (from - windowStart));
  }
}
