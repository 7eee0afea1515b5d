package io.barnabas.conformance.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import io.barnabas.adapter.kafka.AdaptedProducer;
import io.barnabas.client.Barnabas;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.SharedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The library behind Kafka's own interfaces. */
@ExtendWith(SharedBroker.class)
class AdaptersTest {
  private static Producer<String, String> producer(Broker broker, String transactionalId) {
    return new AdaptedProducer<>(
        Map.of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "transactional.id",
            transactionalId,
            "key.serializer",
            StringSerializer.class,
            "value.serializer",
            StringSerializer.class.getName()));
  }

  private static Consumer<String, String> consumer(Broker broker, String group) {
    return new AdaptedConsumer<>(
        Map.of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "group.id",
            group,
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed",
            "enable.auto.commit",
            false,
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class.getName()));
  }

  private static List<String> read(Consumer<String, String> consumer, int count) {
    List<String> values = new ArrayList<>();
    while (values.size() < count) {
      for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(10))) {
        values.add(record.value());
      }
    }
    return values;
  }

  @Test
  void a_group_reads_what_a_transaction_committed(Broker broker) throws Exception {
    TopicPartition partition = new TopicPartition("adapted", 0);
    try (Producer<String, String> producer = producer(broker, "adapted")) {
      producer.initTransactions();
      producer.beginTransaction();
      var aborted = producer.send(new ProducerRecord<>("adapted", 0, "key", "aborted"));
      assertThat(aborted.get().offset()).isZero();
      producer.abortTransaction();
      producer.beginTransaction();
      var written = producer.send(new ProducerRecord<>("adapted", 0, "key", "written"));
      producer.commitTransaction();
      assertThat(written.get().offset()).isEqualTo(2);
    }
    try (Consumer<String, String> consumer = consumer(broker, "adapted")) {
      consumer.subscribe(List.of("adapted"));
      assertThat(read(consumer, 1)).containsExactly("written");
      consumer.commitSync(Map.of(partition, new OffsetAndMetadata(3, "note")));
      assertThat(consumer.committed(Set.of(partition)).get(partition).offset()).isEqualTo(3);
      consumer.seekToBeginning(List.of(partition));
      assertThat(read(consumer, 1)).containsExactly("written");
    }
  }

  /** Sends all to the last partition, and marks what it sends. */
  public static final class Meddler implements Partitioner, ProducerInterceptor<String, String> {
    @Override
    public int partition(
        String topic,
        Object key,
        byte[] keyBytes,
        Object value,
        byte[] valueBytes,
        Cluster cluster) {
      return cluster.partitionCountForTopic(topic) - 1;
    }

    @Override
    public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
      return new ProducerRecord<>(record.topic(), record.value() + "0");
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
  }

  @Test
  void plugins_work_and_a_record_that_cannot_be_read_hides_no_other(Broker broker) {
    TopicPartition last = new TopicPartition("adapted-plugins", 4);
    try (Barnabas barnabas = Barnabas.connect(broker.bootstrapServers())) {
      new TopicAdmin(barnabas.cluster()).create(NewTopic.of(last.topic(), 5, 1));
    }
    Map<String, ?> meddling =
        Map.of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "partitioner.class",
            Meddler.class,
            "interceptor.classes",
            Meddler.class.getName());
    try (var producer =
        new AdaptedProducer<>(meddling, new StringSerializer(), new StringSerializer())) {
      for (String value : List.of("1", "x", "3")) {
        var _ = producer.send(new ProducerRecord<>(last.topic(), value));
      }
    }
    Map<String, ?> reading =
        Map.of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "group.id",
            "plugins",
            "auto.offset.reset",
            "earliest");
    List<Thread> calledBack = new ArrayList<>();
    try (Consumer<String, String> consumer =
        new AdaptedConsumer<>(
            reading,
            new StringDeserializer(),
            (_, bytes) -> "" + Integer.parseInt(new String(bytes, UTF_8)))) {
      consumer.assign(Set.of(last));
      assertThat(read(consumer, 1)).containsExactly("10");
      assertThatThrownBy(() -> read(consumer, 1))
          .isInstanceOf(RecordDeserializationException.class);
      assertThat(consumer.position(last)).isEqualTo(1);
      consumer.seek(last, 2);
      assertThat(read(consumer, 1)).containsExactly("30");
      assertThat(consumer.offsetsForTimes(Map.of(last, 0L)).get(last).timestamp()).isPositive();
      consumer.commitAsync((_, _) -> calledBack.add(Thread.currentThread()));
    }
    assertThat(calledBack).containsExactly(Thread.currentThread());
  }
}
