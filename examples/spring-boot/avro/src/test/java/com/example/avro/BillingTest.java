package com.example.avro;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.test.EmbeddedBarnabas;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** The same as a test for Spring's embedded Kafka, except for the annotation's name. */
@SpringBootTest
@EmbeddedBarnabas(
    topics = {"${shop.orders}", "invoices"},
    partitions = 3,
    brokerProperties = "auto.create.topics.enable=false")
@Timeout(120)
class BillingTest {
  private static final Schema ORDER =
      SchemaBuilder.record("Order").fields().requiredString("item").endRecord();

  @Autowired private KafkaTemplate<String, GenericRecord> template;
  @Autowired private ConsumerFactory<String, GenericRecord> consumers;
  @Autowired private EmbeddedKafkaBroker broker;

  @Test
  void an_order_gets_an_invoice() {
    try (var consumer = consumers.createConsumer("test", "")) {
      broker.consumeFromAnEmbeddedTopic(consumer, "invoices");
      template.send("orders", "ada", new GenericRecordBuilder(ORDER).set("item", "tea").build());
      assertThat(KafkaTestUtils.getSingleRecord(consumer, "invoices").value().get("text"))
          .hasToString("for tea");
    }
  }
}
