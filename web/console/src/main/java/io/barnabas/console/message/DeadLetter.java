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
 * A share group's dead letter (KIP-1191). Whoever may write to its topic can forge one.
 *
 * @param source where the record was given up
 */
record DeadLetter(
    ConsumerRecord<ByteBuffer, ByteBuffer> letter, TopicPartition source, long sourceOffset) {
  private static final String PREFIX = "__dlq.errors.";
  private static final String TOPIC_ID = "topic.id";

  /** By how much a producer's clock may be ahead of the broker's. */
  private static final long MAX_SKEW_MS = 60_000;

  /** Empty if the headers do not say where it is from. */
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

  /** The broker's headers follow the record's own, which may have the same names. */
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
   * A record that was a dead letter itself keeps the headers that it had as such. The broker adds
   * no topic id to a copy.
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

  /** Without {@code errors.deadletterqueue.copy.record.enable} it only points to the record. */
  boolean hasCopy() {
    return letter.key() != null
        || letter.value() != null
        || !ownHeaders().stream().allMatch(DeadLetter::isTopicId);
  }

  private static boolean isTopicId(RecordHeader header) {
    return header.key().equals(PREFIX + TOPIC_ID);
  }

  /** Whether it points into another topic of the same name. Kafka's letters do not tell. */
  boolean pointsElsewhereThan(Uuid topicId) {
    String named = header(letter, TOPIC_ID);
    return !hasCopy() && !named.isEmpty() && !named.equals(topicId.toString());
  }

  /** For Kafka's letters: the record that was given up is older than its letter. */
  boolean predates(ConsumerRecord<ByteBuffer, ByteBuffer> found) {
    return header(letter, TOPIC_ID).isEmpty()
        && found.timestampMs() > letter.timestampMs() + MAX_SKEW_MS;
  }
}
