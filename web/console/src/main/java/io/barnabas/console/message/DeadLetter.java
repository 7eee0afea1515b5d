package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A share group's dead letter (KIP-1191). Anyone who may write to the dead-letter topic can forge
 * one.
 *
 * @param source the partition of the original record
 */
record DeadLetter(
    ConsumerRecord<ByteBuffer, ByteBuffer> letter, TopicPartition source, long sourceOffset) {
  private static final String PREFIX = "__dlq.errors.";
  private static final String TOPIC_ID = "topic.id";

  /** By how much a producer's clock may be ahead of the broker's. */
  private static final long MAX_SKEW_MS = 60_000;

  /** Returns empty if the headers do not identify the original record. */
  static Optional<DeadLetter> of(ConsumerRecord<ByteBuffer, ByteBuffer> letter) {
    try {
      int partition = Integer.parseInt(header(letter, "partition"));
      long offset = Long.parseLong(header(letter, "offset"));
      return partition < 0 || offset < 0
          ? Optional.empty()
          : Optional.of(
              new DeadLetter(
                  letter, new TopicPartition(header(letter, "topic"), partition), offset));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /**
   * Searches from the end: the broker's headers follow the original headers, which may have the
   * same names.
   */
  static String header(ConsumerRecord<ByteBuffer, ByteBuffer> letter, String name) {
    for (RecordHeader header : letter.headers().reversed()) {
      ByteBuffer value = header.value();
      if (header.key().equals(PREFIX + name) && value != null) {
        return UTF_8.decode(value.duplicate()).toString();
      }
    }
    return "";
  }

  /**
   * The original record's headers. Only the last dead-letter header of each name is dropped,
   * because the original may have been a dead letter too. A topic id is kept, since the broker adds
   * none to a copy.
   */
  List<RecordHeader> ownHeaders() {
    Set<String> dropped = new HashSet<>();
    List<RecordHeader> own = new ArrayList<>();
    for (RecordHeader header : letter.headers().reversed()) {
      if (!header.key().startsWith(PREFIX) || isTopicId(header) || !dropped.add(header.key())) {
        own.add(header);
      }
    }
    return own.reversed();
  }

  /**
   * Whether the dead letter contains the original record. Without {@code
   * errors.deadletterqueue.copy.record.enable}, it only points to the record.
   */
  boolean hasCopy() {
    return letter.key() != null
        || letter.value() != null
        || !ownHeaders().stream().allMatch(DeadLetter::isTopicId);
  }

  private static boolean isTopicId(RecordHeader header) {
    return header.key().equals(PREFIX + TOPIC_ID);
  }

  /**
   * Whether the dead letter points to a different topic with the same name. Always false for Apache
   * Kafka's dead letters, which have no topic id.
   */
  boolean pointsElsewhereThan(Uuid topicId) {
    String named = header(letter, TOPIC_ID);
    return !hasCopy() && !named.isEmpty() && !named.equals(topicId.toString());
  }

  /**
   * Whether {@code found} is too new to be the original record. Applies to Apache Kafka's dead
   * letters, which have no topic id to compare.
   */
  boolean predates(ConsumerRecord<ByteBuffer, ByteBuffer> found) {
    return header(letter, TOPIC_ID).isEmpty()
        && found.timestampMs() > letter.timestampMs() + MAX_SKEW_MS;
  }
}
