package io.barnabas.cli.performance;

import java.util.Arrays;

/** Counts acknowledged records by their latency, from its creation on. Not thread-safe. */
public final class Latencies {
  /** Percentiles count a longer latency as this one. */
  private static final int MAX_COUNTED_MS = 3_600_000;

  private static final double BYTES_PER_MB = 1024.0 * 1024.0;

  private final long startNs = System.nanoTime();
  private long[] countsByMs = new long[128];
  private long count;
  private long bytes;
  private long totalMs;
  private int maxMs;

  public void add(int latencyMs, int sizeBytes) {
    int index = Math.min(latencyMs, MAX_COUNTED_MS);
    if (index >= countsByMs.length) {
      countsByMs = Arrays.copyOf(countsByMs, Math.min(2 * index, MAX_COUNTED_MS + 1));
    }
    countsByMs[index]++;
    count++;
    bytes += sizeBytes;
    totalMs += latencyMs;
    maxMs = Math.max(maxMs, latencyMs);
  }

  public long count() {
    return count;
  }

  public int maxMs() {
    return maxMs;
  }

  public long elapsedMs() {
    return Math.max(1, (System.nanoTime() - startNs) / 1_000_000);
  }

  /** The latency that this part of the records does not exceed; 0 without records. */
  public int percentileMs(double part) {
    long left = (long) (part * count);
    for (int ms = 0; ms < countsByMs.length; ms++) {
      left -= countsByMs[ms];
      if (left < 0) {
        return ms;
      }
    }
    return 0;
  }

  /** A progress line, with Kafka's words. */
  String progress() {
    double seconds = elapsedMs() / 1000.0;
    return "%d records sent, %.1f records/sec (%.2f MB/sec), %.1f ms avg latency, %.1f ms max latency."
        .formatted(
            count,
            count / seconds,
            bytes / seconds / BYTES_PER_MB,
            totalMs / (double) count,
            (double) maxMs);
  }

  /**
   * The last line, with Kafka's words.
   *
   * @param kind is put behind the number of records
   */
  String summary(String kind) {
    double seconds = elapsedMs() / 1000.0;
    return "%d%s records sent, %f records/sec (%.2f MB/sec), %.2f ms avg latency, %.2f ms max latency, %d ms 50th, %d ms 95th, %d ms 99th, %d ms 99.9th."
        .formatted(
            count,
            kind,
            count / seconds,
            bytes / seconds / BYTES_PER_MB,
            totalMs / (double) Math.max(1, count),
            (double) maxMs,
            percentileMs(0.5),
            percentileMs(0.95),
            percentileMs(0.99),
            percentileMs(0.999));
  }
}
