package io.barnabas.cli.trial;

import io.barnabas.cli.performance.Latencies;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Measures a trial's writes and reads, and words them. Thread-safe. */
final class TrialProgress {
  static final String HEADER =
      "%8s %13s %9s %8s %8s %8s %9s %8s"
          .formatted(
              "second", "acknowledged", "read", "p50 ms", "p99 ms", "max ms", "waiting", "failed");

  private final Latencies all = new Latencies();
  private Latencies window = new Latencies();
  private final int[] waiting;

  /**
   * Since when each partition has had a record waiting and none acknowledged, in ms of the run;
   * else -1.
   */
  private final long[] pausedSinceMs;

  private long longestPauseMs;
  private long longestPauseAtMs;
  private long writtenMs;
  private long lastAcknowledgedMs;
  private long read;
  private long failed;
  private long failedBefore;
  private String lastFailure = "";

  TrialProgress(int partitions) {
    waiting = new int[partitions];
    pausedSinceMs = new long[partitions];
    Arrays.fill(pausedSinceMs, -1);
  }

  synchronized void onSend(int partition) {
    waiting[partition]++;
    if (pausedSinceMs[partition] < 0) {
      pausedSinceMs[partition] = all.elapsedMs();
    }
  }

  synchronized void onAcknowledged(int partition, int latencyMs, int sizeBytes) {
    all.add(latencyMs, sizeBytes);
    window.add(latencyMs, sizeBytes);
    lastAcknowledgedMs = all.elapsedMs();
    notePause(partition);
    pausedSinceMs[partition] = --waiting[partition] > 0 ? all.elapsedMs() : -1;
  }

  /** A failure does not end the partition's pause. */
  synchronized void onFailure(int partition, String cause) {
    waiting[partition]--;
    failed++;
    lastFailure = cause;
  }

  synchronized void onRead(int records) {
    read += records;
  }

  private void notePause(int partition) {
    long sinceMs = pausedSinceMs[partition];
    if (sinceMs >= 0 && all.elapsedMs() - sinceMs > longestPauseMs) {
      longestPauseMs = all.elapsedMs() - sinceMs;
      longestPauseAtMs = sinceMs;
    }
  }

  /** The figures since the previous line. */
  synchronized String nextLine(long second) {
    String line =
        "%8d %13d %9d %8d %8d %8d %9d %8d%s"
            .formatted(
                second,
                window.count(),
                read,
                window.percentileMs(0.5),
                window.percentileMs(0.99),
                window.maxMs(),
                Arrays.stream(waiting).sum(),
                failed - failedBefore,
                failed > failedBefore ? "  " + lastFailure : "");
    window = new Latencies();
    read = 0;
    failedBefore = failed;
    return line;
  }

  /** A wait after this counts towards the rate only if an acknowledgement ends it. */
  synchronized void stopClock() {
    writtenMs = all.elapsedMs();
  }

  /** Call when writing has ended, but before the waiting records are given up. */
  synchronized List<String> summary(int recordBytes) {
    IntStream.range(0, waiting.length).forEach(this::notePause);
    double seconds = Math.max(writtenMs, lastAcknowledgedMs) / 1000.0;
    return List.of(
        "Acknowledged:      %d records in %.1f s: %.0f records/s, %.2f MB/s"
            .formatted(
                all.count(),
                seconds,
                all.count() / seconds,
                all.count() / seconds * recordBytes / 1e6),
        "Not acknowledged:  %d records".formatted(failed + Arrays.stream(waiting).sum()),
        "Latency:           p50 %d ms, p99 %d ms, p99.9 %d ms, max %d ms"
            .formatted(
                all.percentileMs(0.5),
                all.percentileMs(0.99),
                all.percentileMs(0.999),
                all.maxMs()),
        "Longest pause:     %d ms, from second %d"
            .formatted(longestPauseMs, longestPauseAtMs / 1000));
  }

  synchronized boolean isWaiting() {
    return Arrays.stream(waiting).anyMatch(it -> it > 0);
  }
}
