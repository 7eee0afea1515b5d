package io.barnabas.client.produce;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Expects of a topic's next batch that it can be compressed as well as those before; a little less
 * well, so that batches seldom come out too large. Any thread.
 */
final class CompressionRatios {
  private static final double MARGIN = 1.05;

  /** A ratio gets better in small steps, and worse in large ones, as with Kafka's clients. */
  private static final double IMPROVING_STEP = 0.005;

  private static final double DETERIORATING_STEP = 0.05;

  private final Map<String, Double> ratios = new ConcurrentHashMap<>();

  /** What the topic's records come to, by what they are uncompressed. */
  double expected(String topic) {
    return ratios.getOrDefault(topic, 1.0) * MARGIN;
  }

  /** Learns from a batch. */
  void observed(String topic, double ratio) {
    ratios.merge(
        topic,
        Math.max(1.0 - IMPROVING_STEP, ratio),
        (known, ignored) ->
            ratio > known
                ? Math.max(known + DETERIORATING_STEP, ratio)
                : Math.max(known - IMPROVING_STEP, ratio));
  }
}
