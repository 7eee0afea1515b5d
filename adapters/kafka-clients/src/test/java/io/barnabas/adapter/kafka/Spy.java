package io.barnabas.adapter.kafka;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;

/**
 * An interceptor that doubles each sent value, and a partitioner that derives the partition from
 * the key.
 */
public class Spy
    implements ProducerInterceptor<String, String>,
        ConsumerInterceptor<String, Integer>,
        Partitioner {
  /** Static, because clients instantiate plugins by class name. */
  static final List<String> CALLS = new CopyOnWriteArrayList<>();

  /** An interceptor that throws at every record. */
  public static final class Broken extends Spy {
    @Override
    public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
      throw new IllegalStateException("broken");
    }

    @Override
    void note(String call) {
      throw new IllegalStateException("broken");
    }
  }

  void note(String call) {
    CALLS.add(call);
  }

  @Override
  public void configure(Map<String, ?> configs) {
    if (configs.get("spy.secret") instanceof String secret) {
      note("configured " + secret);
    }
    if (configs.containsKey("spy.refuses")) {
      throw new IllegalArgumentException("the spy refuses");
    }
  }

  @Override
  public ProducerRecord<String, String> onSend(ProducerRecord<String, String> it) {
    return new ProducerRecord<>(it.topic(), it.partition(), it.key(), it.value().repeat(2));
  }

  @Override
  public void onAcknowledgement(RecordMetadata metadata, Exception failure) {
    note(failure == null ? "acknowledged " + metadata : failure.getClass().getSimpleName());
  }

  @Override
  public ConsumerRecords<String, Integer> onConsume(ConsumerRecords<String, Integer> records) {
    note("consumed " + records.count());
    return records;
  }

  @Override
  public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
    note("committed " + offsets.keySet());
  }

  @Override
  public int partition(
      String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
    return cluster.partitionCountForTopic(topic) - Integer.parseInt((String) key);
  }

  @Override
  public void close() {
    note("closed");
  }
}
