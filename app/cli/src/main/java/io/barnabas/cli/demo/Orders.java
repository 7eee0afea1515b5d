package io.barnabas.cli.demo;

import io.barnabas.client.produce.ProducerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Makes up what customers of the shop do. */
final class Orders {
  static final String ORDERS = "demo-orders";
  static final String PAYMENTS = "demo-payments";

  private static final List<String> CUSTOMERS =
      List.of("Amalia", "Artur", "Frieda", "Jeremias", "K.", "Olga", "Pepi");
  private static final List<String> ARTICLES =
      List.of("Lantern", "Wool blanket", "Map of the castle", "Boots", "Inkwell", "Tea");

  private final RandomGenerator random;
  private int lastId = 1000;

  Orders(RandomGenerator random) {
    this.random = random;
  }

  /** Some orders, and a payment for most of them. */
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
      if (random.nextInt(10) > 0) {
        records.add(
            new ProducerRecord<>(
                PAYMENTS,
                Integer.toString(id),
                "{\"order\":%d,\"cents\":%d}".formatted(id, cents)));
      }
    }
    return records;
  }
}
