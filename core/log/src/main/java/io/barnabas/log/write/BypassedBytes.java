package io.barnabas.log.write;

import io.barnabas.environment.task.Stages;
import java.util.LinkedHashMap;
import java.util.Objects;

/**
 * Bounds what recovery has to check of writes that bypassed the journal. They fill no journal file,
 * so nothing else would move their logs' recovery points. One shard.
 */
final class BypassedBytes {
  private final long maxBytes;

  /** Since each log's last flush, longest so first. */
  private final LinkedHashMap<JournaledLog, Long> unflushed = new LinkedHashMap<>();

  private long totalBytes;

  BypassedBytes(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Flushes the logs that wait longest while all together have too much. */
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
