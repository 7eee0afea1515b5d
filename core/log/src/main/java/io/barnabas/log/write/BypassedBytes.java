package io.barnabas.log.write;

import io.barnabas.environment.task.Stages;
import java.util.LinkedHashMap;
import java.util.Objects;

/**
 * Limits the bypassed bytes that recovery has to verify. Writes that bypass the journal fill no
 * journal file, so nothing else would advance their logs' recovery points. Confined to one shard.
 */
final class BypassedBytes {
  private final long maxBytes;

  /** The bypassed bytes since each log's last flush, with the longest-waiting log first. */
  private final LinkedHashMap<JournaledLog, Long> unflushed = new LinkedHashMap<>();

  private long totalBytes;

  BypassedBytes(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Counts the bytes, and flushes the longest-waiting logs while the total exceeds the limit. */
  void add(JournaledLog log, long bytes) {
    unflushed.merge(log, bytes, Long::sum);
    totalBytes += bytes;
    while (totalBytes > maxBytes) {
      JournaledLog oldest = unflushed.firstEntry().getKey();
      forget(oldest);
      Stages.watch(oldest.flush()); // a log reports its own failure
    }
  }

  void forget(JournaledLog log) {
    totalBytes -= Objects.requireNonNullElse(unflushed.remove(log), 0L);
  }
}
