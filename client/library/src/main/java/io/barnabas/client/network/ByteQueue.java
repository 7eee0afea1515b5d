package io.barnabas.client.network;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;

/** Bytes waiting to be written, kept in their original buffers. */
final class ByteQueue {
  private final Queue<ByteBuffer> buffers = new ArrayDeque<>();

  void add(ByteBuffer bytes) {
    if (bytes.hasRemaining()) {
      buffers.add(bytes);
    }
  }

  boolean isEmpty() {
    return buffers.isEmpty();
  }

  /** Fills the target with the first bytes, which stay in the queue, and returns it for reading. */
  ByteBuffer peekInto(ByteBuffer target) {
    target.clear();
    for (Iterator<ByteBuffer> all = buffers.iterator(); all.hasNext() && target.hasRemaining(); ) {
      move(all.next().duplicate(), target);
    }
    return target.flip();
  }

  void skip(int bytes) {
    for (int left = bytes; left > 0; ) {
      ByteBuffer first = buffers.element();
      int count = Math.min(left, first.remaining());
      left -= count;
      if (!first.position(first.position() + count).hasRemaining()) {
        buffers.remove();
      }
    }
  }

  /** Moves as much as fits. */
  static void move(ByteBuffer from, ByteBuffer to) {
    int count = Math.min(from.remaining(), to.remaining());
    to.put(to.position(), from, from.position(), count).position(to.position() + count);
    from.position(from.position() + count);
  }
}
