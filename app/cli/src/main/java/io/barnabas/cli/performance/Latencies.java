package io.barnabas.cli.performance;

import java.util.Arrays;

/**
 * Keeps how long records took, at most half a million of them: of more, every so many-th. One
 * thread at a time.
 */
final class Latencies {
  private static final int MOST_KEPT = 500_000;
  private static final double BYTES_PER_MB = 1024.0 * 1024.0;

  private final int[] kept;
  private final long every;
  private final long reportEveryMs;
  private final String kind;
  private final long startMs = System.currentTimeMillis();
  private long count;
  private long bytes;
  private long totalMs;
  private int maxMs;
  private Window window = new Window(startMs);

  /** What came since the last report. */
  private static final class Window {
    private final long startMs;
    private long count;
    private long bytes;
    private long totalMs;
    private int maxMs;

    Window(long startMs) {
      this.startMs = startMs;
    }
  }

  /**
   * @param records how many there will be
   * @param reportEveryMs how often to tell how it goes
   * @param kind is put behind the number of records in the summary
   */
  Latencies(long records, long reportEveryMs, String kind) {
    this.kept = new int[(int) Math.min(records, MOST_KEPT)];
    this.every = Math.max(1, Math.ceilDiv(records, MOST_KEPT));
    this.reportEveryMs = reportEveryMs;
    this.kind = kind;
  }

  /** Takes note of a record; gives the line to print when it is time for one, else nothing. */
  synchronized String add(int latencyMs, int sizeBytes) {
    if (count % every == 0 && count / every < kept.length) {
      kept[(int) (count / every)] = latencyMs;
    }
    count++;
    bytes += sizeBytes;
    totalMs += latencyMs;
    maxMs = Math.max(maxMs, latencyMs);
    window.count++;
    window.bytes += sizeBytes;
    window.totalMs += latencyMs;
    window.maxMs = Math.max(window.maxMs, latencyMs);
    long nowMs = System.currentTimeMillis();
    return nowMs - window.startMs < reportEveryMs ? "" : report(nowMs);
  }

  private String report(long nowMs) {
    Window last = window;
    window = new Window(nowMs);
    double seconds = (nowMs - last.startMs) / 1000.0;
    return "%d records sent, %.1f records/sec (%.2f MB/sec), %.1f ms avg latency, %.1f ms max latency.%n"
        .formatted(
            last.count,
            last.count / seconds,
            last.bytes / seconds / BYTES_PER_MB,
            last.totalMs / (double) last.count,
            (double) last.maxMs);
  }

  /** The last line, with Kafka's words. */
  synchronized String summary() {
    double seconds = Math.max(1, System.currentTimeMillis() - startMs) / 1000.0;
    int[] sorted = Arrays.copyOf(kept, (int) Math.min(kept.length, Math.ceilDiv(count, every)));
    Arrays.sort(sorted);
    return "%d%s records sent, %f records/sec (%.2f MB/sec), %.2f ms avg latency, %.2f ms max latency, %d ms 50th, %d ms 95th, %d ms 99th, %d ms 99.9th.%n"
        .formatted(
            count,
            kind,
            count / seconds,
            bytes / seconds / BYTES_PER_MB,
            totalMs / (double) Math.max(1, count),
            (double) maxMs,
            at(sorted, 0.5),
            at(sorted, 0.95),
            at(sorted, 0.99),
            at(sorted, 0.999));
  }

  private static int at(int[] sorted, double part) {
    return sorted.length == 0 ? 0 : sorted[(int) (part * sorted.length)];
  }
}
