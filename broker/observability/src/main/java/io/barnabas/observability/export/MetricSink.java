package io.barnabas.observability.export;

import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.RequestFigures;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Takes metrics as they are told, one name after the other. Labels are names and values in turn, in
 * the order that Kafka gives them in its MBeans.
 */
interface MetricSink extends MetricWriter {
  /**
   * Begins a metric; what follows belongs to it.
   *
   * @param name as in Kafka's MBeans, such as MessagesInPerSec
   */
  void begin(String domain, String type, String name);

  /** What is so at the moment. */
  void gauge(long value, String... labels);

  /** What is so for each of some partitions. */
  void gauges(List<PartitionFigures> partitions, ToLongFunction<PartitionFigures> value);

  /**
   * What was counted since the start.
   *
   * @param unit what is counted, as Kafka's EventType says it
   */
  void counter(long count, String unit, String... labels);

  /** How long requests took. */
  void times(RequestFigures requests, String... labels);

  @Override
  default void meter(MetricType type, String name, long count, String unit) {
    meter(type, name, count, unit, List.of());
  }

  @Override
  default void meter(MetricType type, String name, long count, String unit, List<String> labels) {
    begin(type.domain(), type.type(), name);
    counter(count, unit, labels.toArray(String[]::new));
  }
}
