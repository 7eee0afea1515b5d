package io.barnabas.client.mirror;

import io.barnabas.protocol.mirror.MirrorProgress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * Estimates a link's throughput and remaining time from the last 30 seconds of samples. Not
 * thread-safe.
 *
 * <p>Internal: applications have no use for it.
 */
public final class MirrorPace {
  private static final long WINDOW_MS = 30_000;
  private static final long MIN_SPAN_MS = 1_000;

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Each value is -1 if unknown. The remaining time is unknown while the lag is not shrinking. */
  public record Estimate(long bytesPerSecond, long leftMs) {}

  /**
   * @param leaders a hash of the partitions and leader epochs, to detect a new leader, whose byte
   *     count restarts at zero
   */
  private record Sample(long atMs, long lag, long bytes, int leaders) {}

  /** Adds a sample. {@code nowMs} must come from a monotonic clock. */
  public Estimate add(LinkStatus status, long nowMs) {
    Sample now =
        new Sample(
            nowMs,
            status.lag(),
            status.progress().mapToLong(MirrorProgress::copiedBytes).sum(),
            status
                .progress()
                .map(it -> Objects.hash(it.topic(), it.partition(), it.leaderEpoch()))
                .toList()
                .hashCode());
    samples.removeIf(
        it ->
            nowMs - it.atMs > WINDOW_MS
                || it.leaders != now.leaders
                || (it.lag < 0) != (now.lag < 0));
    samples.add(now);
    Sample first = samples.getFirst();
    long spanMs = nowMs - first.atMs;
    if (spanMs < MIN_SPAN_MS) {
      return new Estimate(-1, now.lag == 0 ? 0 : -1);
    }
    double gained = first.lag - now.lag;
    long leftMs = now.lag == 0 ? 0 : gained > 0 ? (long) Math.ceil(now.lag / gained * spanMs) : -1;
    return new Estimate((now.bytes - first.bytes) * 1000 / spanMs, leftMs);
  }
}
