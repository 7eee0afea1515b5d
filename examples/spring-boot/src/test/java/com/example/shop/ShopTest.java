package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.Barnabas;
import io.barnabas.test.TestCluster;
import io.barnabas.test.WithBarnabas;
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

@SpringBootTest
@WithBarnabas(topics = {"orders", "invoices"})
@Timeout(120)
class ShopTest {
  @Test
  void an_order_gets_an_invoice(TestCluster kafka) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            kafka.bootstrapServers(),
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed");
    try (var barnabas = Barnabas.connect(kafka.bootstrapServers());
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
