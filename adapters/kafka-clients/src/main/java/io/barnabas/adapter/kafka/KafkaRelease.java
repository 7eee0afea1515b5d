package io.barnabas.adapter.kafka;

import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerInterceptor;

/** Detects which APIs newer than 3.9 the application's version of kafka-clients has. */
final class KafkaRelease {
  static final boolean HAS_NEXT_OFFSETS = has(ConsumerRecords.class, "nextOffsets", 0);
  static final boolean ACKNOWLEDGES_WITH_HEADERS =
      has(ProducerInterceptor.class, "onAcknowledgement", 3);

  private KafkaRelease() {}

  private static boolean has(Class<?> type, String name, int parameters) {
    return Arrays.stream(type.getMethods())
        .anyMatch(
            method -> method.getName().equals(name) && method.getParameterCount() == parameters);
  }
}
