package io.barnabas.record.codec;

import io.barnabas.environment.Internal;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Idle buffers or contexts, which cost more to create than a small batch does to decompress. A pool
 * belongs to the process, so its bound holds however many threads and brokers come and go. No
 * result depends on what it holds. Any thread; never waits.
 */
@Internal
public final class CodecPool<T> {
  /** The largest block of zstd. */
  static final int BUFFER_BYTES = 128 << 10;

  static final int MAX_CONTEXTS = 16;

  /** Heap buffers, with the content, position and limit that their last user left. */
  public static final CodecPool<ByteBuffer> BUFFERS =
      new CodecPool<>(64, () -> ByteBuffer.allocate(BUFFER_BYTES), buffer -> {});

  /** Replaces a buffer that was released, so that a late call cannot reach another's batch. */
  public static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

  private final AtomicReferenceArray<@Nullable T> idle;
  private final Supplier<T> create;
  private final Consumer<T> free;

  CodecPool(int maxIdle, Supplier<T> create, Consumer<T> free) {
    this.idle = new AtomicReferenceArray<>(maxIdle);
    this.create = create;
    this.free = free;
  }

  /** An idle one, or else a new one. */
  public T acquire() {
    for (int slot = 0; slot < idle.length(); slot++) {
      T item = idle.get(slot);
      if (item != null && idle.compareAndSet(slot, item, null)) {
        return item;
      }
    }
    return create.get();
  }

  /** Keeps it, or frees it if the pool is full. To be called once. */
  public void release(T item) {
    for (int slot = 0; slot < idle.length(); slot++) {
      if (idle.get(slot) == null && idle.compareAndSet(slot, null, item)) {
        return;
      }
    }
    free.accept(item);
  }
}
