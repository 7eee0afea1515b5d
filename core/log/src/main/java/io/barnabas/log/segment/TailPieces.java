package io.barnabas.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Cuts a row of buffers into pieces of wanted sizes.
 *
 * @deprecated segments are written in one piece
 */
@Deprecated
public final class TailPieces {
  private final ArrayDeque<ByteBuffer> left;

  public TailPieces(List<ByteBuffer> bytes) {
    left = new ArrayDeque<>(bytes);
  }

  /** The next so many bytes, which must be there. */
  public ByteBuffer[] next(long sizeBytes) {
    List<ByteBuffer> taken = new ArrayList<>();
    long missing = sizeBytes;
    while (missing > 0) {
      ByteBuffer first = left.removeFirst();
      if (first.remaining() <= missing) {
        taken.add(first);
        missing -= first.remaining();
      } else {
        int size = (int) missing;
        taken.add(first.slice(first.position(), size));
        left.addFirst(first.slice(first.position() + size, first.remaining() - size));
        missing = 0;
      }
    }
    return taken.toArray(ByteBuffer[]::new);
  }
}
