package io.barnabas.log.write;

import io.barnabas.environment.Stages;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Set;

/**
 * Limits the bypassed bytes that recovery has to verify. Writes that bypass the journal fill no
 * journal file, so nothing else would advance their logs' recovery points. Confined to one shard.
 */
final class BypassedBytes {
  private final long maxBytes;

  /** The bypassed bytes since each log's last flush, with the longest-waiting log first. */
  private final LinkedHashMap<JournaledLog, Long> unflushed = new LinkedHashMap<>();

  private final Set<JournaledLog> flushing = new HashSet<>();
  private long totalBytes;

  BypassedBytes(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Counts the bytes, and flushes the longest-waiting logs while the total exceeds the limit. */
  void add(JournaledLog log, long bytes) {
    unflushed.merge(log, bytes, Long::sum);
    totalBytes += bytes;
    // On a saturated device, more flushes of the same log would only queue up.
    while (totalBytes > maxBytes && flushing.add(unflushed.firstEntry().getKey())) {
      JournaledLog oldest = unflushed.firstEntry().getKey();
      forget(oldest);
      // A log reports its own failure.
      Stages.whenDone(oldest.flush(), (_, _) -> flushing.remove(oldest));
    }
  }

  void forget(JournaledLog log) {
    totalBytes -= Objects.requireNonNullElse(unflushed.remove(log), 0L);
  }
}
