package com.example.avro;

import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.handler.annotation.SendTo;

/** Writes an invoice for each order, both in Avro. */
@SpringBootApplication
public class Billing {
  private static final Schema INVOICE =
      SchemaBuilder.record("Invoice").fields().requiredString("text").endRecord();

  public static void main(String[] arguments) {
    SpringApplication.run(Billing.class, arguments);
  }

  @KafkaListener(topics = "${shop.orders}", groupId = "billing")
  @SendTo("invoices")
  GenericRecord bill(GenericRecord order) {
    return new GenericRecordBuilder(INVOICE).set("text", "for " + order.get("item")).build();
  }
}
