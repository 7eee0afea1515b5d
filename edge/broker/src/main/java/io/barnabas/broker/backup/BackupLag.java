package io.barnabas.broker.backup;

import io.barnabas.replication.remote.TieredLog;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures how far the backup of one shard's leaders is behind, by sampling their high watermarks.
 */
final class BackupLag {
  /** Beyond it, the lag of a partition that catches up falls in coarser steps. */
  private static final int MAX_SAMPLES = 8;

  private Map<TieredLog, Deque<Sample>> behind = new HashMap<>();
  private long lastMs;

  /** The records from the sample before up to this offset were committed after this time. */
  private record Sample(long afterMs, long offset) {}

  BackupLag(long nowMs) {
    lastMs = nowMs;
  }

  /**
   * The high watermark counts, not the stable offset: an open transaction holds the backup back.
   */
  Backup.Lag measure(Collection<TieredLog> logs, long nowMs) {
    Map<TieredLog, Deque<Sample>> next = new HashMap<>();
    Backup.Lag worst = new Backup.Lag(nowMs, "", "a shard that does not respond");
    for (TieredLog log : logs) {
      long saved = Math.max(log.summary().head().endOffset(), log.local().logStartOffset());
      long end = log.local().highWatermark();
      if (log.isLeader() && log.terms().isBackedUp() && saved < end) {
        Deque<Sample> samples = behind.getOrDefault(log, new ArrayDeque<>());
        samples.removeIf(it -> it.offset() <= saved);
        samples.add(
            new Sample(
                samples.size() < MAX_SAMPLES ? lastMs : samples.removeLast().afterMs(), end));
        next.put(log, samples);
        long sinceMs = samples.getFirst().afterMs();
        if (sinceMs < worst.sinceMs()) {
          worst =
              new Backup.Lag(
                  sinceMs,
                  log.local().topicPartition().topic(),
                  log.local().topicPartition() + ": " + cause(log, saved));
        }
      }
    }
    behind = next;
    lastMs = nowMs;
    return worst;
  }

  private static String cause(TieredLog log, long saved) {
    return log.trouble()
        .orElse(
            log.local().lastStableOffset() <= saved
                ? "a transaction is open at offset " + saved
                : "uploads are slower than writes");
  }
}
