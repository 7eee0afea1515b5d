package io.barnabas.client.handle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Handler;
import io.barnabas.client.Handling;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import org.slf4j.LoggerFactory;

/**
 * Remembers the ids of the latest messages that a group has done. They are written to a topic, so
 * that the next member knows them too. Any thread.
 *
 * <p>Internal: applications have no use for it.
 */
public final class DoneIds {
  private static final ClientProperties READING =
      ClientProperties.of("auto.offset.reset", "earliest");

  private final Cluster cluster;
  private final Producer<byte[], byte[]> producer;
  private final TopicPartition log;
  private final Handling.Once once;

  /** Hashes, so that long ids take no more memory than short ones. The oldest comes first. */
  private final SequencedSet<UUID> done = new LinkedHashSet<>();

  private final Set<UUID> begun = new HashSet<>();
  private long readUpTo;

  /** Creates the topic for the ids, unless it is there. */
  public DoneIds(
      Cluster cluster,
      Producer<byte[], byte[]> producer,
      String topic,
      String group,
      Handling.Once once) {
    this.cluster = cluster;
    this.producer = producer;
    this.log = new TopicPartition(topic + "." + spelled(group) + ".done", 0);
    this.once = once;
    new TopicAdmin(cluster).createIfAbsent(NewTopic.of(log.topic(), 1, -1));
  }

  /** A group may have any name, a topic may not. Two groups must not share their ids. */
  private static String spelled(String group) {
    return group.matches("[\\w.-]+")
        ? group
        : UUID.nameUUIDFromBytes(group.getBytes(UTF_8)).toString();
  }

  /** Learns what others have done. One thread at a time. */
  public void catchUp() {
    try (Consumer<byte[], byte[]> ids =
        Consumer.open(cluster, READING, Deserializer.bytes(), Deserializer.bytes())) {
      long end = ids.offsets(Set.of(log), new StartPosition.Latest()).getOrDefault(log, 0L);
      ids.assign(
          Map.of(log, new StartPosition.AtOffset(Math.max(readUpTo, end - once.remembered()))));
      while (ids.position(log) < end) {
        ids.poll(Duration.ofSeconds(1)).stream()
            .map(ConsumerRecord::value)
            .filter(Objects::nonNull)
            .forEach(id -> remember(UUID.nameUUIDFromBytes(id)));
      }
      readUpTo = end;
    }
  }

  /** A handler that passes on only what was not done before. */
  public Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> before(
      Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler) {
    return message -> {
      byte[] id = once.idOf().apply(message).orElse(null);
      if (id == null) {
        handler.handle(message);
        return;
      }
      UUID hash = UUID.nameUUIDFromBytes(id);
      if (begin(hash)) {
        try {
          handler.handle(message);
          remember(hash);
          write(id);
        } finally {
          end(hash);
        }
      }
    };
  }

  /** The message is done even if this fails, so it must not count as failed. */
  private void write(byte[] id) {
    try {
      producer
          .send(new ProducerRecord<>(log.topic(), log.partition(), null, null, id, List.of()))
          .await();
    } catch (ClientException e) {
      LoggerFactory.getLogger(DoneIds.class)
          .warn("Only this member knows that a message is done: {}", e.getMessage());
    }
  }

  /** Whether the id is new. Waits for a message with the same id, which may yet fail. */
  private synchronized boolean begin(UUID id) throws InterruptedException {
    while (begun.contains(id)) {
      wait();
    }
    return !done.contains(id) && begun.add(id);
  }

  private synchronized void end(UUID id) {
    begun.remove(id);
    notifyAll();
  }

  private synchronized void remember(UUID id) {
    done.addLast(id);
    if (done.size() > once.remembered()) {
      done.removeFirst();
    }
  }
}
