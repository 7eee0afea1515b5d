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
  private String beanName = "not.managed.by.Spring";

  public AdaptedConsumerFactory(Map<String, Object> configs) {
    super(configs);
  }

  @Override
  public void setBeanName(String name) {
    super.setBeanName(name);
    beanName = name;
  }

  @Override
  protected Consumer<K, V> createRawConsumer(Map<String, Object> configs) {
    AdaptedConsumer<K, V> consumer =
        new AdaptedConsumer<>(configs, getKeyDeserializer(), getValueDeserializer());
    String id =
        beanName + "." + consumer.metrics().keySet().iterator().next().tags().get("client-id");
    for (var listener : getListeners()) {
      listener.consumerAdded(id, consumer);
      consumer.onClose(() -> listener.consumerRemoved(id, consumer));
    }
    return consumer;
  }
}
