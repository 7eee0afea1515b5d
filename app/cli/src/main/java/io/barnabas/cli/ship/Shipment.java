package io.barnabas.cli.ship;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Json;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the lines of one log to a topic, and the place behind them in the same transaction. */
final class Shipment implements AutoCloseable {
  private static final TopicPartition PLACES = new TopicPartition("barnabas-ship", 0);

  /** Every start reads the whole topic, and only full segments are compacted. */
  private static final Map<String, String> COMPACTED =
      Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(8 << 20));

  private final Cluster cluster;
  private final String topic;
  private final String source;
  private final String id;
  private final Producer<String, ByteBuffer> producer;
  private Optional<Positions> saved = Optional.empty();

  /**
   * @param source names machine and file; it is the key of the lines, so they stay in order
   */
  Shipment(Cluster cluster, ClientProperties settings, String topic, String source) {
    this.cluster = cluster;
    this.topic = topic;
    this.source = source;
    this.id = "ship:" + topic + ":" + source;
    this.producer =
        Producer.openForBulk(
            cluster,
            settings.overriddenBy(Map.of("transactional.id", id)),
            Serializer.string(),
            Serializer.buffers());
  }

  /** Shuts out whoever shipped this log before, and tells how far that one has come. */
  Optional<Positions> takeOver() {
    new TopicAdmin(cluster)
        .createIfAbsent(new NewTopic(PLACES.topic(), 1, (short) -1, List.of(), COMPACTED));
    producer.topic(topic);
    producer.inTransaction(() -> {});
    // The last place may lie behind another shipper's open transaction, so the end is the log's
    // own.
    try (Consumer<String, ByteBuffer> all = reader("read_uncommitted");
        Consumer<String, ByteBuffer> committed = reader("read_committed")) {
      long end = all.offsets(Set.of(PLACES), new StartPosition.Latest()).getOrDefault(PLACES, 0L);
      committed.assign(Map.of(PLACES, new StartPosition.Earliest()));
      while (committed.position(PLACES) < end) {
        committed.poll(Duration.ofSeconds(1)).stream()
            .filter(record -> id.equals(record.key()))
            .forEach(record -> saved = Optional.ofNullable(record.value()).map(Positions::parse));
      }
    }
    return saved;
  }

  private Consumer<String, ByteBuffer> reader(String isolation) {
    return Consumer.open(
        cluster,
        new ClientProperties(Map.of("isolation.level", isolation, "auto.offset.reset", "earliest")),
        Deserializer.string(),
        Deserializer.buffers());
  }

  /** After a failure nobody knows whether the lines count. Then a new shipment has to take over. */
  void send(FollowedLog.Batch batch) {
    if (batch.lines().isEmpty() && saved.equals(Optional.of(batch.next()))) {
      return;
    }
    ByteBuffer place = ByteBuffer.wrap(Json.writer().serialize(batch.next()));
    producer.inTransaction(
        () -> {
          batch.lines().forEach(line -> producer.send(new ProducerRecord<>(topic, source, line)));
          producer.send(
              new ProducerRecord<>(PLACES.topic(), PLACES.partition(), null, id, place, List.of()));
        });
    saved = Optional.of(batch.next());
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
