package io.barnabas.broker.space;

import static io.barnabas.observability.status.DiskOutlook.OTHER_FILES;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * Extrapolates the growth of one disk's topics, up to where their retention stops it. Growth counts
 * only if it has lasted through three intervals, so a burst that is over raises no alarm. Longer
 * intervals look further ahead.
 */
final class FillForecast {
  static final long FIRST_STEP_SECONDS = 5;

  private static final int INTERVALS = 3;

  /** How many intervals are extrapolated: three minutes of the shortest, a week of the longest. */
  private static final int STEPS_AHEAD = 36;

  private final List<Series> series =
      LongStream.of(FIRST_STEP_SECONDS, 30, 180, 900, 3_600, 16_800).mapToObj(Series::new).toList();

  /**
   * A topic's logs on the disk.
   *
   * @param maxBytes the most that its size limit lets them hold
   * @param maxSeconds the age of the oldest record that its age limit lets them hold
   */
  record Topic(long bytes, double maxBytes, double maxSeconds) {
    Topic plus(Topic other) {
      return new Topic(bytes + other.bytes, maxBytes + other.maxBytes, maxSeconds);
    }
  }

  /**
   * @param roomBytes what producers may still write
   * @param topics may omit small ones, which then count as other files
   */
  record Sample(long seconds, long roomBytes, Map<String, Topic> topics) {
    private long bytesOf(String topic) {
      Topic known = topics.get(topic);
      return known == null ? 0 : known.bytes();
    }

    private long otherBytes() {
      return -roomBytes - topics.values().stream().mapToLong(Topic::bytes).sum();
    }
  }

  /**
   * @param fillers the fastest first
   */
  record Result(long secondsLeft, List<String> fillers) {}

  private record Series(long stepSeconds, List<Sample> samples) {
    Series(long stepSeconds) {
      this(stepSeconds, new ArrayList<>());
    }

    void add(Sample sample) {
      if (samples.isEmpty() || sample.seconds() - samples.getLast().seconds() >= stepSeconds) {
        samples.add(sample);
        if (samples.size() > INTERVALS + 1) {
          samples.removeFirst();
        }
      }
    }

    /**
     * The growth per second in the slowest interval, the running one included once it is half over.
     */
    double rate(Sample now, ToDoubleFunction<Sample> bytes) {
      double rate = Double.MAX_VALUE;
      for (int at = 0; at < samples.size(); at++) {
        Sample from = samples.get(at);
        Sample to = at + 1 < samples.size() ? samples.get(at + 1) : now;
        long seconds = to.seconds() - from.seconds();
        if (2 * seconds >= stepSeconds) {
          rate = Math.min(rate, (bytes.applyAsDouble(to) - bytes.applyAsDouble(from)) / seconds);
        }
      }
      return Math.max(0, rate);
    }
  }

  /**
   * Takes a sample, and says when the disk will be full, if that is in sight.
   *
   * @param growthLimitBytes how much all topics together may still grow
   */
  Optional<Result> add(Sample now, double growthLimitBytes) {
    series.forEach(it -> it.add(now));
    return series.stream()
        .filter(it -> it.samples().size() > INTERVALS)
        .flatMap(it -> new Projection(it, now, growthLimitBytes).result().stream())
        .findFirst();
  }

  private static final class Projection {
    private final Sample now;
    private final double growthLimitBytes;
    private final long horizonSeconds;
    private final Map<String, Double> rates = new HashMap<>();
    private final double otherRate;

    Projection(Series series, Sample now, double growthLimitBytes) {
      this.now = now;
      this.growthLimitBytes = growthLimitBytes;
      horizonSeconds = series.stepSeconds() * STEPS_AHEAD;
      now.topics()
          .keySet()
          .forEach(name -> rates.put(name, series.rate(now, it -> it.bytesOf(name))));
      otherRate = series.rate(now, Sample::otherBytes);
    }

    private Map<String, Double> growthIn(long seconds) {
      Map<String, Double> growth = new HashMap<>();
      now.topics()
          .forEach(
              (name, topic) -> {
                double rate = rates.getOrDefault(name, 0.0);
                double maxBytes =
                    rate == 0 ? 0 : Math.min(topic.maxBytes(), rate * topic.maxSeconds());
                growth.put(name, Math.max(0, Math.min(rate * seconds, maxBytes - topic.bytes())));
              });
      return growth;
    }

    private boolean isFullIn(long seconds) {
      double ofTopics = growthIn(seconds).values().stream().mapToDouble(it -> it).sum();
      double bytes = Math.min(ofTopics, growthLimitBytes) + otherRate * seconds;
      return bytes > 0 && bytes >= now.roomBytes();
    }

    Optional<Result> result() {
      if (!isFullIn(horizonSeconds)) {
        return Optional.empty();
      }
      long early = 0;
      long late = horizonSeconds;
      while (late - early > 1) {
        long middle = (early + late) / 2;
        if (isFullIn(middle)) {
          late = middle;
        } else {
          early = middle;
        }
      }
      Map<String, Double> growth = growthIn(late);
      growth.put(OTHER_FILES, otherRate * late);
      double most = growth.values().stream().mapToDouble(it -> it).max().orElseThrow();
      return Optional.of(
          new Result(
              late,
              growth.entrySet().stream()
                  .filter(it -> it.getValue() >= most / 10)
                  .sorted(
                      Map.Entry.<String, Double>comparingByValue(Comparator.reverseOrder())
                          .thenComparing(Map.Entry.comparingByKey()))
                  .map(Map.Entry::getKey)
                  .toList()));
    }
  }
}
