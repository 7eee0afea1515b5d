package com.example.shop;

import io.barnabas.adapter.spring.AdaptedConsumerFactory;
import io.barnabas.adapter.spring.AdaptedProducerFactory;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Component;

/** Writes an invoice for each order, in one transaction with the order's offset. */
@SpringBootApplication
@EnableKafka
public class Shop {
  private final Map<String, Object> settings;

  Shop(@Value("${spring.kafka.bootstrap-servers}") String servers) {
    settings =
        Map.of(
            "bootstrap.servers",
            servers,
            "auto.offset.reset",
            "earliest",
            "key.serializer",
            StringSerializer.class,
            "value.serializer",
            StringSerializer.class,
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class);
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @Bean
  AdaptedProducerFactory<String, String> producers() {
    var producers = new AdaptedProducerFactory<String, String>(settings);
    producers.setTransactionIdPrefix("shop-");
    return producers;
  }

  @Bean
  KafkaTemplate<String, String> template() {
    return new KafkaTemplate<>(producers());
  }

  @Bean
  ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
    var listeners = new ConcurrentKafkaListenerContainerFactory<String, String>();
    listeners.setConsumerFactory(new AdaptedConsumerFactory<>(settings));
    listeners.setReplyTemplate(template());
    listeners
        .getContainerProperties()
        .setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers()));
    return listeners;
  }

  @Component
  static class Billing {
    @KafkaListener(topics = "orders", groupId = "billing")
    @SendTo("invoices")
    String bill(String order) {
      return "invoice for " + order;
    }
  }
}
