package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.Barnabas;
import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext
@Timeout(120)
class ShopTest {
  static final TestCluster KAFKA =
      TestCluster.builder().topic("orders", 3).topic("invoices", 1).start();

  @DynamicPropertySource
  static void kafka(DynamicPropertyRegistry properties) {
    properties.add("spring.kafka.bootstrap-servers", KAFKA::bootstrapServers);
  }

  @Test
  void an_order_gets_an_invoice() {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            KAFKA.bootstrapServers(),
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed");
    try (var barnabas = Barnabas.connect(KAFKA.bootstrapServers());
        var official =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      barnabas.send("orders", "ada", "tea");
      official.assign(List.of(new TopicPartition("invoices", 0)));
      assertThat(official.poll(Duration.ofSeconds(60)))
          .extracting(ConsumerRecord::value)
          .containsExactly("invoice for tea");
    }
  }
}
