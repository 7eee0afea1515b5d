package io.barnabas.adapter.kafka;

import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Consumer metrics. The consumer's thread updates them, and any thread may read them. */
final class ConsumerMeters {
  final LongAdder commits = new LongAdder();
  final LongAdder rebalances = new LongAdder();
  private final LongAdder records = new LongAdder();
  private final LongAdder bytes = new LongAdder();
  private final Map<io.barnabas.client.TopicPartition, Long> lags = new ConcurrentHashMap<>();
  private volatile int assigned;
  private volatile long lastPollMs;

  ConsumerMeters(ClientMetrics metrics) {
    String fetching = "consumer-fetch-manager-metrics";
    metrics.counter(fetching, "records-consumed", records::sum);
    metrics.counter(fetching, "bytes-consumed", bytes::sum);
    metrics.gauge(
        fetching,
        "records-lag-max",
        () -> lags.values().stream().mapToDouble(Long::doubleValue).max().orElse(Double.NaN));
    String group = "consumer-coordinator-metrics";
    metrics.counter(group, "commit", commits::sum);
    metrics.gauge(group, "rebalance-total", rebalances::doubleValue);
    metrics.gauge(group, "assigned-partitions", () -> assigned);
    metrics.gauge(
        "consumer-metrics",
        "last-poll-seconds-ago",
        () -> lastPollMs == 0 ? -1 : (System.currentTimeMillis() - lastPollMs) / 1e3);
  }

  void polled(List<ConsumerRecord<byte[], byte[]>> polled, Consumer<?, ?> consumer) {
    lastPollMs = System.currentTimeMillis();
    records.add(polled.size());
    bytes.add(polled.stream().mapToLong(record -> size(record.key()) + size(record.value())).sum());
    polled.stream()
        .map(ConsumerRecord::partition)
        .distinct()
        .forEach(partition -> consumer.lag(partition).ifPresent(lag -> lags.put(partition, lag)));
  }

  void assigned(Set<io.barnabas.client.TopicPartition> partitions) {
    assigned = partitions.size();
    lags.keySet().retainAll(partitions);
  }

  private static long size(byte @Nullable [] content) {
    return content == null ? 0 : content.length;
  }
}
