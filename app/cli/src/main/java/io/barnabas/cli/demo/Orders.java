package io.barnabas.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Makes up what customers of the shop do. */
final class Orders {
  static final String ORDERS = "demo-orders";
  static final String PAYMENTS = "demo-payments";
  static final String DEADLINES = "demo-deadlines";
  static final String EXPIRED = "demo-expired-orders";

  private static final List<String> CUSTOMERS =
      List.of("Amalia", "Artur", "Frieda", "Jeremias", "K.", "Olga", "Pepi");
  private static final List<String> ARTICLES =
      List.of("Lantern", "Wool blanket", "Map of the castle", "Boots", "Inkwell", "Tea");

  private final RandomGenerator random;
  private int lastId = 1000;

  Orders(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Some orders, and a payment for most of them. An order that is not paid expires after 30
   * seconds.
   */
  List<ProducerRecord<String, String>> next(int count) {
    List<ProducerRecord<String, String>> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int id = ++lastId;
      String customer = CUSTOMERS.get(random.nextInt(CUSTOMERS.size()));
      int cents = 300 + random.nextInt(9_700);
      String order =
          "{\"id\":%d,\"customer\":{\"name\":\"%s\"},\"article\":\"%s\",\"cents\":%d}"
              .formatted(id, customer, ARTICLES.get(random.nextInt(ARTICLES.size())), cents);
      records.add(new ProducerRecord<>(ORDERS, customer, order));
      records.add(
          deadline(
              id,
              order,
              header(ScheduleHeaders.DELAY, "30s"),
              header(ScheduleHeaders.ID, "expiry-" + id)));
      if (random.nextInt(10) > 0) {
        records.add(deadline(id, "paid", header(ScheduleHeaders.CANCEL, "expiry-" + id)));
        records.add(
            new ProducerRecord<>(
                PAYMENTS,
                Integer.toString(id),
                "{\"order\":%d,\"cents\":%d}".formatted(id, cents)));
      }
    }
    return records;
  }

  private static ProducerRecord<String, String> deadline(
      int id, String value, RecordHeader... headers) {
    return new ProducerRecord<>(
        DEADLINES, null, null, Integer.toString(id), value, List.of(headers));
  }

  private static RecordHeader header(String name, String value) {
    return new RecordHeader(name, UTF_8.encode(value));
  }
}
