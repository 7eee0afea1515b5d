package io.barnabas.adapter.spring;

import io.barnabas.adapter.kafka.AdaptedProducer;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;

/**
 * Gives Spring Kafka our producers. With it as a bean, templates and transactions work as before.
 *
 * <pre>{@code
 * var template = new KafkaTemplate<String, String>(new AdaptedProducerFactory<>(configs));
 * }</pre>
 */
public class AdaptedProducerFactory<K, V> extends DefaultKafkaProducerFactory<K, V> {
  public AdaptedProducerFactory(Map<String, Object> configs) {
    super(configs);
  }

  @Override
  protected Producer<K, V> createRawProducer(Map<String, Object> configs) {
    Producer<K, V> producer =
        new AdaptedProducer<>(configs, getKeySerializer(), getValueSerializer());
    for (var processor : getPostProcessors()) {
      producer = processor.apply(producer);
    }
    return producer;
  }
}
