package io.barnabas.record.codec;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pools buffers or codec contexts, because creating one costs more than decompressing a small
 * batch. Pools are process-wide, so their limits hold for any number of threads and brokers. Reuse
 * never affects results. Thread-safe and non-blocking.
 */
public final class CodecPool<T> {
  /** The maximum zstd block size. */
  static final int BUFFER_BYTES = 128 << 10;

  static final int MAX_CONTEXTS = 16;

  /** Heap buffers, with the content, position and limit that their last user left. */
  public static final CodecPool<ByteBuffer> BUFFERS =
      new CodecPool<>(64, () -> ByteBuffer.allocate(BUFFER_BYTES), buffer -> {});

  /** A placeholder for a released buffer, so that a late call cannot read another user's batch. */
  public static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

  private final AtomicReferenceArray<@Nullable T> idle;
  private final Supplier<T> create;
  private final Consumer<T> free;

  CodecPool(int maxIdle, Supplier<T> create, Consumer<T> free) {
    this.idle = new AtomicReferenceArray<>(maxIdle);
    this.create = create;
    this.free = free;
  }

  /** Returns an idle item, or creates a new one. */
  public T acquire() {
    for (int slot = 0; slot < idle.length(); slot++) {
      T item = idle.get(slot);
      if (item != null && idle.compareAndSet(slot, item, null)) {
        return item;
      }
    }
    return create.get();
  }

  /** Returns the item to the pool, or frees it if the pool is full. Call only once per acquire. */
  public void release(T item) {
    for (int slot = 0; slot < idle.length(); slot++) {
      if (idle.get(slot) == null && idle.compareAndSet(slot, null, item)) {
        return;
      }
    }
    free.accept(item);
  }
}
