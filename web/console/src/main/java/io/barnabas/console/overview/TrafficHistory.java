package io.barnabas.console.overview;

import io.barnabas.console.cluster.OffsetGrowth;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.Traffic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Remembers the traffic of the last quarter of an hour, a sample every few seconds. Any thread. */
public final class TrafficHistory {
  public static final int STEP_SECONDS = 5;

  /** The rate of a topic that is not known. */
  public static final double UNKNOWN = -1;

  private static final int MAX_POINTS = 180;

  /** Over how many steps a topic's rate is taken, so that lists do not jump. */
  private static final int TOPIC_STEPS = 3;

  /** A sample waits for a broker that hangs; the one before says nothing about now. */
  private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3 * STEP_SECONDS);

  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Deque<Point> points = new ArrayDeque<>();
  private long addedNs;
  private long readNs = System.nanoTime() - STALE_NS;

  private record Sample(long atNs, OffsetGrowth.Sample messages, @Nullable Traffic bytes) {
    Traffic of(String topic) {
      return messages.traffic().topics().getOrDefault(topic, Traffic.NONE);
    }
  }

  private record Point(
      long second,
      @Nullable Double messagesIn,
      @Nullable Double bytesIn,
      @Nullable Double bytesOut) {}

  /**
   * What came and went in a second, at each time; null where it is not known. Messages are those of
   * the cluster, bytes those of this broker.
   *
   * @param times seconds since the epoch
   */
  public record Series(
      List<Long> times,
      List<@Nullable Double> messagesIn,
      List<@Nullable Double> bytesIn,
      List<@Nullable Double> bytesOut) {}

  /**
   * Adds a sample of a broker that is the whole cluster.
   *
   * @param wallMs when it was taken
   * @param atNs the same on a clock that only goes forward
   */
  public void add(BrokerTraffic traffic, long wallMs, long atNs) {
    add(new OffsetGrowth.Sample(traffic, _ -> true, true), traffic.allTopics(), wallMs, atNs);
  }

  /**
   * Adds a sample of a cluster.
   *
   * @param bytes this broker's; null for another cluster
   */
  public synchronized void add(
      OffsetGrowth.Sample messages, @Nullable Traffic bytes, long wallMs, long atNs) {
    Sample last = samples.peekLast();
    if (last != null) {
      long ns = atNs - last.atNs();
      Traffic all = messages.isComplete() ? messages.traffic().allTopics() : null;
      points.add(
          new Point(
              TimeUnit.MILLISECONDS.toSeconds(wallMs),
              rate(last.messages().traffic().allTopics(), all, Traffic::messagesIn, ns),
              rate(last.bytes(), bytes, Traffic::bytesIn, ns),
              rate(last.bytes(), bytes, Traffic::bytesOut, ns)));
      while (points.size() > MAX_POINTS
          || points.getLast().second() - points.getFirst().second() > MAX_POINTS * STEP_SECONDS) {
        points.remove();
      }
    }
    samples.add(new Sample(atNs, messages, bytes));
    if (samples.size() > TOPIC_STEPS + 1) {
      samples.remove();
    }
    addedNs = System.nanoTime();
  }

  private static @Nullable Double rate(
      @Nullable Traffic before, @Nullable Traffic now, ToLongFunction<Traffic> count, long ns) {
    if (before == null || now == null) {
      return null;
    }
    double seconds = Math.max(1, ns) / (double) TimeUnit.SECONDS.toNanos(1);
    return Math.max(0, count.applyAsLong(now) - count.applyAsLong(before)) / seconds;
  }

  /** A large cluster is sampled less often; the last sample still stands. */
  public synchronized void skip() {
    addedNs = System.nanoTime();
  }

  /** Whether a page has shown these rates lately. */
  public synchronized boolean isWatched() {
    return System.nanoTime() - readNs < STALE_NS;
  }

  private boolean isStale() {
    return samples.isEmpty() || System.nanoTime() - addedNs > STALE_NS;
  }

  /** Messages that came to a topic in a second, lately; or {@link #UNKNOWN}. */
  public synchronized double messagesPerSecond(String topic) {
    readNs = System.nanoTime();
    if (isStale()) {
      return UNKNOWN;
    }
    Sample now = samples.getLast();
    Sample first = now;
    for (Sample earlier : samples.reversed()) {
      first = earlier;
      if (!earlier.messages().isKnown().test(topic)) {
        break;
      }
    }
    long ns = now.atNs() - first.atNs();
    Double rate = rate(first.of(topic), now.of(topic), Traffic::messagesIn, ns);
    return rate == null || ns == 0 ? UNKNOWN : rate;
  }

  public synchronized Series series() {
    readNs = System.nanoTime();
    List<Point> all = new ArrayList<>(points);
    if (!all.isEmpty() && isStale()) {
      all.add(new Point(all.getLast().second() + STEP_SECONDS, null, null, null));
    }
    return new Series(
        all.stream().map(Point::second).toList(),
        all.stream().<@Nullable Double>map(Point::messagesIn).toList(),
        all.stream().<@Nullable Double>map(Point::bytesIn).toList(),
        all.stream().<@Nullable Double>map(Point::bytesOut).toList());
  }
}
