package io.barnabas.log.segment;

import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a file through {@link VolumeFile#peek}, preferring any part held in memory. Blocking. */
final class PeekedBytes {
  private static final int PEEK_BYTES = 64 << 10;

  private final VolumeFile file;
  private final @Nullable MemoryFile held;
  private final long limit;

  private ByteBuffer view = ByteBuffer.allocate(0);
  private long viewStart;

  PeekedBytes(VolumeFile file, @Nullable MemoryFile held, long limit) {
    this.file = file;
    this.held = held;
    this.limit = limit;
  }

  /**
   * Returns up to {@code maxBytes} from a position below the limit; empty at the end of the file.
   */
  ByteBuffer at(long position, int maxBytes) throws IOException {
    if (position < viewStart || position >= viewStart + view.limit()) {
      view = peek(position).slice();
      viewStart = position;
    }
    int from = (int) (position - viewStart);
    return view.slice(from, Math.min(maxBytes, view.limit() - from));
  }

  private ByteBuffer peek(long position) throws IOException {
    int maxBytes = (int) Math.min(PEEK_BYTES, limit - position);
    ByteBuffer inMemory = held == null ? null : held.peek(position, maxBytes);
    return inMemory != null && inMemory.hasRemaining() ? inMemory : file.peek(position, maxBytes);
  }

  /** Fills a buffer from its start, as far as the file reaches. */
  void copyTo(ByteBuffer target, long position) throws IOException {
    while (target.hasRemaining()) {
      ByteBuffer bytes = at(position + target.position(), target.remaining());
      if (!bytes.hasRemaining()) {
        return;
      }
      target.put(bytes);
    }
  }
}
