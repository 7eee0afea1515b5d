package io.barnabas.adapter.spring;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/**
 * Gives Spring Kafka our consumers. With it as a bean, listeners work as before.
 *
 * <pre>{@code
 * ConsumerFactory<String, String> consumers = new AdaptedConsumerFactory<>(configs);
 * }</pre>
 */
public class AdaptedConsumerFactory<K, V> extends DefaultKafkaConsumerFactory<K, V> {
  public AdaptedConsumerFactory(Map<String, Object> configs) {
    super(configs);
  }

  @Override
  protected Consumer<K, V> createRawConsumer(Map<String, Object> configs) {
    return new AdaptedConsumer<>(configs, getKeyDeserializer(), getValueDeserializer());
  }
}
