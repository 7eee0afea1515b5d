package io.barnabas.record.codec;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Decompresses one snappy block incrementally, which snappy-java cannot do. This is needed because
 * librdkafka compresses a whole batch as one block. Back-references may reach 4 MiB; the reference
 * compressor stays within 64 KiB.
 */
final class LargeSnappyBlock {
  static final int HISTORY_BYTES = 4 << 20;

  /** From this value up, a literal's tag gives the width of a separate length field. */
  private static final int LONG_LITERAL = 60;

  private final ByteBuffer elements;
  private final int plainBytes;
  private final byte[] ring = new byte[HISTORY_BYTES];
  private int written;
  private long elementLeft;

  /** How far back the current element copies from; 0 in a literal. */
  private int distance;

  LargeSnappyBlock(ByteBuffer elements, int plainBytes) {
    this.elements = elements;
    this.plainBytes = plainBytes;
  }

  boolean hasMore() {
    return written < plainBytes;
  }

  /** Decompresses up to one full ring buffer. The result is valid until the next call. */
  ByteBuffer nextPiece() throws IOException {
    int size = Math.min(ring.length, plainBytes - written);
    int at = 0;
    while (at < size) {
      if (elementLeft == 0) {
        readElement();
      }
      int bytes = (int) Math.min(elementLeft, size - at);
      expand(at, bytes);
      at += bytes;
    }
    require(hasMore() || (elementLeft == 0 && !elements.hasRemaining()), "is longer than it says");
    return ByteBuffer.wrap(ring, 0, size);
  }

  private void expand(int at, int bytes) {
    if (distance == 0) {
      elements.get(ring, at, bytes);
    } else {
      for (int i = at; i < at + bytes; i++) {
        ring[i] = ring[(i - distance) & (HISTORY_BYTES - 1)];
      }
    }
    written += bytes;
    elementLeft -= bytes;
  }

  private void readElement() throws IOException {
    int tag = (int) read(1);
    int high = tag >> 2;
    switch (tag & 3) {
      case 0 -> literal(1 + (high < LONG_LITERAL ? high : read(high - LONG_LITERAL + 1)));
      case 1 -> copy(4 + (high & 7), ((long) (high >> 3) << 8) | read(1));
      case 2 -> copy(1 + high, read(2));
      default -> copy(1 + high, read(4));
    }
  }

  private void literal(long bytes) throws IOException {
    require(bytes <= elements.remaining(), "is truncated");
    elementLeft = bytes;
    distance = 0;
  }

  private void copy(int bytes, long back) throws IOException {
    require(back > 0 && back <= Math.min(written, HISTORY_BYTES), "copies from too far back");
    elementLeft = bytes;
    distance = (int) back;
  }

  /** Reads an unsigned little-endian integer. */
  private long read(int bytes) throws IOException {
    require(bytes <= elements.remaining(), "is truncated");
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (elements.get() & 0xffL) << (8 * i);
    }
    return value;
  }

  private static void require(boolean condition, String complaint) throws IOException {
    if (!condition) {
      throw new IOException("a snappy block " + complaint);
    }
  }
}
