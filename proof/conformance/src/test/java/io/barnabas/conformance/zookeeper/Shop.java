package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Uses a cluster day by day with the official client, and checks each day that all earlier ones are
 * there.
 */
final class Shop {
  private static final String ORDERS = "orders";
  private static final int PARTITIONS = 3;

  private final Installation cluster;
  private final short replicas;
  private final List<String> days = new ArrayList<>();
  private final List<String> orders = new ArrayList<>();
  private long lastProducerId = -1;

  Shop(Installation cluster, int replicas) {
    this.cluster = cluster;
    this.replicas = (short) replicas;
  }

  /** Creates a topic, commits and aborts a transaction, and lets a group go on where it was. */
  void trade(String day) throws Exception {
    try (Admin admin = cluster.admin()) {
      cluster.await(() -> admin.describeCluster().nodes().get().size() == replicas);
      if (days.isEmpty()) {
        create(admin, ORDERS, PARTITIONS);
      }
      cluster.awaitInSync(ORDERS, PARTITIONS);
      for (String earlier : days) {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, earlier);
        assertThat(
                admin
                    .describeConfigs(List.of(topic))
                    .all()
                    .get()
                    .get(topic)
                    .get("retention.ms")
                    .value())
            .isEqualTo("-1");
      }
      create(admin, day, 1);
    }
    days.add(day);
    List<String> todays = IntStream.range(0, 30).mapToObj(i -> day + " " + i).toList();
    sell(todays);
    assertThat(read(cluster, ORDERS, "billing", todays))
        .containsExactlyInAnyOrderElementsOf(todays);
    assertThat(read(cluster, ORDERS, "audit-" + day, orders))
        .containsExactlyInAnyOrderElementsOf(orders);
    requireSameProducer();
  }

  private void create(Admin admin, String topic, int partitions) throws Exception {
    admin
        .createTopics(
            List.of(
                new NewTopic(topic, partitions, replicas).configs(Map.of("retention.ms", "-1"))))
        .all()
        .get();
  }

  private void sell(List<String> todays) {
    try (KafkaProducer<String, String> producer =
        producer(cluster, Map.of("transactional.id", "till"))) {
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(new ProducerRecord<>(ORDERS, "a mistake"));
      producer.flush();
      producer.abortTransaction();
      producer.beginTransaction();
      for (String order : todays) {
        var _ = producer.send(new ProducerRecord<>(ORDERS, order, order));
      }
      producer.flush();
      producer.commitTransaction();
    }
    orders.addAll(todays);
  }

  /**
   * A coordinator that could not read the transactional id's record would give it a new producer
   * id.
   */
  private void requireSameProducer() throws Exception {
    try (Admin admin = cluster.admin()) {
      long producerId = admin.fenceProducers(List.of("till")).producerId("till").get();
      assertThat(lastProducerId).isIn(-1L, producerId);
      lastProducerId = producerId;
    }
  }

  static KafkaProducer<String, String> producer(Installation cluster, Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", cluster.bootstrapServers());
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  /**
   * Reads as a member of a group until it has seen what is expected, commits, and returns all that
   * it saw.
   */
  static List<String> read(
      Installation cluster, String topic, String group, Collection<String> expected) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "group.id",
            group,
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed");
    List<String> seen = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      cluster.await(
          () -> {
            consumer.poll(Duration.ofMillis(500)).forEach(record -> seen.add(record.value()));
            return Set.copyOf(seen).containsAll(expected);
          });
      consumer.commitSync();
    }
    return seen;
  }
}
