package io.barnabas.adapter.spring;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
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
  private boolean configuresDeserializers = true;

  public AdaptedConsumerFactory(Map<String, Object> configs) {
    super(configs);
  }

  @Override
  public void setBeanName(String name) {
    super.setBeanName(name);
    beanName = name;
  }

  @Override
  public void setConfigureDeserializers(boolean configures) {
    super.setConfigureDeserializers(configures);
    configuresDeserializers = configures;
  }

  @Override
  protected Consumer<K, V> createRawConsumer(Map<String, Object> configs) {
    AdaptedConsumer<K, V> consumer =
        new AdaptedConsumer<>(
            configs,
            configured(getKeyDeserializer(), configs, true),
            configured(getValueDeserializer(), configs, false));
    String id =
        beanName + "." + consumer.metrics().keySet().iterator().next().tags().get("client-id");
    for (var listener : getListeners()) {
      listener.consumerAdded(id, consumer);
      consumer.onClose(() -> listener.consumerRemoved(id, consumer));
    }
    return consumer;
  }

  /** A consumer configures only the deserializers that it makes, so Spring configures its own. */
  private <T> @Nullable Deserializer<T> configured(
      @Nullable Deserializer<T> given, Map<String, Object> configs, boolean isKey) {
    if (given != null && configuresDeserializers) {
      given.configure(configs, isKey);
    }
    return given;
  }
}
