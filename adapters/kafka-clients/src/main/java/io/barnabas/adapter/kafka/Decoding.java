package io.barnabas.adapter.kafka;

import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.RecordDeserializationException.DeserializationExceptionOrigin;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Makes Kafka's records of ours, with Kafka's deserializers. */
record Decoding<K, V>(Deserializer<K> keys, Deserializer<V> values) {
  /**
   * Decodes what was polled, up to a record that can't be decoded. The consumer goes back to that
   * record, so nothing is skipped.
   *
   * @throws RecordDeserializationException if it is the first one
   */
  ConsumerRecords<K, V> of(List<ConsumerRecord<byte[], byte[]>> polled, Consumer<?, ?> consumer) {
    Map<TopicPartition, List<org.apache.kafka.clients.consumer.ConsumerRecord<K, V>>> records =
        new LinkedHashMap<>();
    int done = 0;
    try {
      for (; done < polled.size(); done++) {
        var record = kafkas(polled.get(done));
        records
            .computeIfAbsent(
                new TopicPartition(record.topic(), record.partition()),
                ignored -> new ArrayList<>())
            .add(record);
      }
    } catch (RecordDeserializationException e) {
      rewind(polled.subList(done, polled.size()), consumer);
      if (done == 0) {
        throw e;
      }
    } catch (Error e) {
      rewind(polled, consumer);
      throw e;
    }
    return KafkaRelease.HAS_NEXT_OFFSETS ? withNextOffsets(records, consumer) : plain(records);
  }

  private static void rewind(List<ConsumerRecord<byte[], byte[]>> unread, Consumer<?, ?> consumer) {
    unread.stream()
        .collect(Collectors.toMap(ConsumerRecord::partition, ConsumerRecord::offset, Math::min))
        .forEach(
            (partition, offset) ->
                consumer.seekLater(Set.of(partition), new StartPosition.AtOffset(offset)));
  }

  @SuppressWarnings({"deprecation", "removal"}) // the only constructor of kafka-clients 3
  private ConsumerRecords<K, V> plain(
      Map<TopicPartition, List<org.apache.kafka.clients.consumer.ConsumerRecord<K, V>>> records) {
    return new ConsumerRecords<>(records);
  }

  private ConsumerRecords<K, V> withNextOffsets(
      Map<TopicPartition, List<org.apache.kafka.clients.consumer.ConsumerRecord<K, V>>> records,
      Consumer<?, ?> consumer) {
    Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
    records.forEach(
        (partition, read) ->
            next.put(
                partition,
                new OffsetAndMetadata(
                    consumer.position(Conversions.ours(partition)),
                    read.getLast().leaderEpoch(),
                    "")));
    return new ConsumerRecords<>(records, next);
  }

  private org.apache.kafka.clients.consumer.ConsumerRecord<K, V> kafkas(
      ConsumerRecord<byte[], byte[]> record) {
    Headers headers = Conversions.kafkas(record.headers());
    return new org.apache.kafka.clients.consumer.ConsumerRecord<>(
        record.topic(),
        record.partition().partition(),
        record.offset(),
        record.timestampMs(),
        timestampType(record),
        record.key() == null ? -1 : record.key().length,
        record.value() == null ? -1 : record.value().length,
        decode(keys, DeserializationExceptionOrigin.KEY, record, headers),
        decode(values, DeserializationExceptionOrigin.VALUE, record, headers),
        headers,
        Optional.of(record.leaderEpoch()).filter(epoch -> epoch >= 0));
  }

  private static <T> @Nullable T decode(
      Deserializer<T> deserializer,
      DeserializationExceptionOrigin part,
      ConsumerRecord<byte[], byte[]> record,
      Headers headers) {
    byte[] bytes = part == DeserializationExceptionOrigin.KEY ? record.key() : record.value();
    try {
      return bytes == null
          ? null
          : deserializer.deserialize(record.topic(), headers, ByteBuffer.wrap(bytes));
    } catch (RuntimeException e) {
      throw new RecordDeserializationException(
          part,
          Conversions.kafkas(record.partition()),
          record.offset(),
          record.timestampMs(),
          timestampType(record),
          Utils.wrapNullable(record.key()),
          Utils.wrapNullable(record.value()),
          headers,
          "the record of %s at offset %d can't be deserialized. To leave it out, seek to %d"
              .formatted(record.partition(), record.offset(), record.offset() + 1),
          e);
    }
  }

  private static TimestampType timestampType(ConsumerRecord<?, ?> record) {
    return record.timestampType() == io.barnabas.record.TimestampType.CREATE_TIME
        ? TimestampType.CREATE_TIME
        : TimestampType.LOG_APPEND_TIME;
  }
}
