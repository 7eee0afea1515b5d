package io.barnabas.schema.limit;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Keeps the most recently used values within a size limit in bytes. Thread-safe. */
public final class LruCache<K, V> {
  private final SequencedMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
  private final long maxBytes;
  private final ToLongFunction<V> bytesOf;
  private long bytes;

  public LruCache(long maxBytes, ToLongFunction<V> bytesOf) {
    this.maxBytes = maxBytes;
    this.bytesOf = bytesOf;
  }

  public synchronized @Nullable V get(K key) {
    return values.get(key);
  }

  /** The value is kept even if it alone is over the limit. */
  public synchronized void put(K key, V value) {
    remove(key);
    values.put(key, value);
    bytes += bytesOf.applyAsLong(value);
    while (bytes > maxBytes && values.size() > 1) {
      bytes -= bytesOf.applyAsLong(values.pollFirstEntry().getValue());
    }
  }

  public synchronized void remove(K key) {
    V old = values.remove(key);
    bytes -= old == null ? 0 : bytesOf.applyAsLong(old);
  }
}
