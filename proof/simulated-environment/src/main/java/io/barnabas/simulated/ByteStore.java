package io.barnabas.simulated;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Bytes that grow; what is not written reads as zeros. Zeros take almost no memory, so a volume can
 * hold gigabytes of zero-filled records.
 */
final class ByteStore {
  private static final int CHUNK_BYTES = 256;
  private static final byte[] ZEROS = new byte[CHUNK_BYTES];

  /** A chunk is replaced and never changed, because copies of the store share it. */
  private byte[][] chunks = new byte[0][];

  private int size;

  int size() {
    return size;
  }

  void write(long position, byte[] source, int from, int length) {
    int start = Math.toIntExact(position);
    int end = Math.addExact(start, length);
    growTo(end);
    for (int at = start; at < end; at += bytesInChunk(at, end)) {
      writeChunk(at, source, from + at - start, bytesInChunk(at, end));
    }
  }

  private void growTo(int end) {
    int known = chunks.length;
    int needed = Math.ceilDiv(end, CHUNK_BYTES);
    if (needed > known) {
      chunks = Arrays.copyOf(chunks, Math.max(needed, 2 * known));
      Arrays.fill(chunks, known, chunks.length, ZEROS);
    }
    size = Math.max(size, end);
  }

  private static int bytesInChunk(int at, int end) {
    return Math.min(CHUNK_BYTES - at % CHUNK_BYTES, end - at);
  }

  private void writeChunk(int at, byte[] source, int from, int length) {
    byte[] chunk = chunks[at / CHUNK_BYTES];
    int offset = at % CHUNK_BYTES;
    if (!Arrays.equals(chunk, offset, offset + length, source, from, from + length)) {
      byte[] changed = chunk.clone();
      System.arraycopy(source, from, changed, offset, length);
      chunks[at / CHUNK_BYTES] = Arrays.equals(changed, ZEROS) ? ZEROS : changed;
    }
  }

  void cut(long newSize) {
    int end = Math.toIntExact(newSize);
    if (end < size) {
      writeChunk(end, ZEROS, 0, bytesInChunk(end, size));
      Arrays.fill(chunks, end / CHUNK_BYTES + 1, Math.ceilDiv(size, CHUNK_BYTES), ZEROS);
      size = end;
    }
  }

  int read(ByteBuffer target, long position) {
    if (position >= size) {
      return 0;
    }
    int start = (int) position;
    int end = start + Math.min(target.remaining(), size - start);
    for (int at = start; at < end; at += bytesInChunk(at, end)) {
      target.put(chunks[at / CHUNK_BYTES], at % CHUNK_BYTES, bytesInChunk(at, end));
    }
    return end - start;
  }

  void flipBit(long bit) {
    int at = Math.toIntExact(bit / 8);
    byte flipped = (byte) (chunks[at / CHUNK_BYTES][at % CHUNK_BYTES] ^ (1 << (bit % 8)));
    writeChunk(at, new byte[] {flipped}, 0, 1);
  }

  byte[] toArray() {
    byte[] bytes = new byte[size];
    read(ByteBuffer.wrap(bytes), 0);
    return bytes;
  }

  ByteStore copy() {
    ByteStore copy = new ByteStore();
    copy.chunks = chunks.clone();
    copy.size = size;
    return copy;
  }
}
