package io.barnabas.examples.pipeline;

import io.barnabas.adapter.spring.AdaptedConsumerFactory;
import io.barnabas.adapter.spring.AdaptedProducerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts the pipeline. The two factories are all it takes to put Spring Kafka on our client. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class LogPipeline {
  static final String TOPIC = "logs";

  public static void main(String[] arguments) {
    SpringApplication.run(LogPipeline.class, arguments);
  }

  @Bean
  ProducerFactory<?, ?> producers(KafkaProperties kafka) {
    return new AdaptedProducerFactory<>(KafkaConfigBuilder.of(kafka).producer().build());
  }

  @Bean
  ConsumerFactory<?, ?> consumers(KafkaProperties kafka) {
    return new AdaptedConsumerFactory<>(KafkaConfigBuilder.of(kafka).consumer().build());
  }
}
