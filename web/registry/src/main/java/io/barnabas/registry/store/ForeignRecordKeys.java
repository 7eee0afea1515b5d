package io.barnabas.registry.store;

import io.barnabas.registry.store.SchemaRecord.Noop;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers record keys that another registry serialized differently. Compaction treats these as
 * distinct keys, so each needs its own tombstone, or deleted entries would reappear. Thread-safe.
 */
final class ForeignRecordKeys {
  private static final int ENTRY_BYTES = 400;

  private final Map<ByteBuffer, Set<ByteBuffer>> byUsualKey = new HashMap<>();
  private long heapBytes;

  synchronized void note(SchemaRecord record, ByteBuffer key, boolean isTombstone, boolean isOurs) {
    if (record instanceof Noop || (isOurs && !isTombstone)) {
      return;
    }
    ByteBuffer usual = RecordFormat.key(record);
    if (usual.equals(key)) {
      return;
    }
    Set<ByteBuffer> keys = byUsualKey.computeIfAbsent(usual, _ -> new HashSet<>(2));
    ByteBuffer copy = ByteBuffer.allocate(key.remaining()).put(key.duplicate()).flip();
    if (isTombstone ? keys.remove(copy) : keys.add(copy)) {
      heapBytes += (isTombstone ? -1 : 1) * (ENTRY_BYTES + 2L * copy.remaining());
    }
    if (keys.isEmpty()) {
      byUsualKey.remove(usual);
    }
  }

  synchronized List<ByteBuffer> of(ByteBuffer usualKey) {
    return List.copyOf(byUsualKey.getOrDefault(usualKey, Set.of()));
  }

  synchronized long heapBytes() {
    return heapBytes;
  }
}
