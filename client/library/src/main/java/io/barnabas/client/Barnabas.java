package io.barnabas.client;

import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.handle.Attempts;
import io.barnabas.client.handle.DoneIds;
import io.barnabas.client.handle.HandlerLoop;
import io.barnabas.client.handle.MessageLoop;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.queue.QueueLoop;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A cluster, as an application uses it: Barnabas, Apache Kafka, or whatever speaks its protocol.
 * One thread and its connections serve all that is made of it. Any thread.
 *
 * <pre>{@code
 * try (var barnabas = Barnabas.connect("localhost:9092")) {
 *   barnabas.send("orders", order.customer(), order);
 *   barnabas.consume("orders", "billing", Order.class, this::charge,
 *       inKeyOrder().retries(5).deadLetter("orders.failed"));
 * }
 * }</pre>
 *
 * <p>Text and bytes are sent as they are, everything else as JSON. Who needs more has {@link
 * #producer} and {@link #consumer}.
 */
public final class Barnabas implements AutoCloseable {
  /** What moves to another member goes alone, so that no slow message holds up all others. */
  private static final ClientProperties CONSUMING =
      new ClientProperties(
          Map.of(
              "auto.offset.reset",
              "earliest",
              "isolation.level",
              "read_committed",
              "partition.assignment.strategy",
              "cooperative-sticky"));

  /**
   * An offset is committed on the strength of a dead letter, which is as large as what was read.
   */
  private static final Map<String, String> DEAD_LETTERS =
      Map.of(
          "acks",
          "all",
          "linger.ms",
          "0",
          "transactional.id",
          "",
          "max.request.size",
          Integer.toString(100 << 20));

  /** What a member may take for a handover, beyond its handlers' deadline. */
  private static final Duration HANDOVER_MARGIN = Duration.ofSeconds(15);

  private final ClientProperties settings;
  private final Cluster cluster;
  private final Formats formats;
  private final Scheduling scheduling;
  private final Set<HandlerLoop> consuming = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Producer<byte[], byte[]> sender;
  private volatile boolean isClosed;

  private Barnabas(ClientProperties settings, Formats formats) {
    this.formats = formats;
    this.settings = settings;
    this.cluster = new Cluster(ClientConfig.forApplication(settings));
    cluster.brokers().connections().configure(settings);
    this.scheduling = new Scheduling(cluster);
  }

  /**
   * A cluster.
   *
   * @param bootstrapServers one or several of its brokers, as {@code "kafka1:9092,kafka2:9092"}
   */
  public static Barnabas connect(String bootstrapServers) {
    return connect(ClientProperties.of("bootstrap.servers", bootstrapServers));
  }

  /**
   * A cluster, with settings for it and for all that is made of it.
   *
   * @param settings with Kafka's names
   * @throws ClientException if a name is misspelt or a value is wrong; it says what is right
   */
  public static Barnabas connect(ClientProperties settings) {
    KnownSettings.check(settings);
    return new Barnabas(settings, Formats.DEFAULT);
  }

  /** The same, with your own way to write and read JSON. */
  public static Barnabas connect(ClientProperties settings, JsonCodec json) {
    KnownSettings.check(settings);
    return new Barnabas(settings, new Formats(json));
  }

  /** What the classes of {@code io.barnabas.client.admin} need: topics, groups, configs. */
  @Internal
  public Cluster cluster() {
    return cluster;
  }

  /**
   * Sends a message, and returns when it is durable. Many threads may do so at once: what comes
   * together is written together. Made for virtual threads.
   *
   * @param key messages with equal keys stay in order; null if order does not matter
   * @param message null to delete the key from a compacted topic
   * @throws ClientException if it was not written; the message says why
   */
  public RecordMetadata send(String topic, @Nullable Object key, @Nullable Object message) {
    return send(topic, key, message, List.of());
  }

  private RecordMetadata send(
      String topic, @Nullable Object key, @Nullable Object message, List<RecordHeader> headers) {
    cluster.loop().requireOtherThread();
    return sender()
        .send(
            new ProducerRecord<>(
                topic,
                null,
                null,
                key == null ? null : formats.writeKey(key),
                message == null ? null : formats.write(message),
                headers))
        .await();
  }

  /**
   * Has a message delivered to the schedule topic's target after a delay. Returns when it is
   * durable.
   *
   * @param id by which the message can be cancelled, or null. A pending message with the same key
   *     and id is replaced; with {@code schedule.id.scope=topic}, one with any key.
   * @throws ClientException if it was not written, or the topic is no schedule topic
   */
  public RecordMetadata schedule(
      String scheduleTopic,
      @Nullable Object key,
      @Nullable Object message,
      Duration delay,
      @Nullable String id) {
    return send(scheduleTopic, key, message, scheduling.after(scheduleTopic, delay, id));
  }

  /** The same at a fixed time. A time in the past is due at once. */
  public RecordMetadata schedule(
      String scheduleTopic,
      @Nullable Object key,
      @Nullable Object message,
      Instant time,
      @Nullable String id) {
    return send(scheduleTopic, key, message, scheduling.at(scheduleTopic, time, id));
  }

  /**
   * Cancels the scheduled message with this id. Give the key that it was scheduled with. Does
   * nothing if it has been delivered.
   */
  public void cancelScheduled(String scheduleTopic, @Nullable Object key, String id) {
    send(scheduleTopic, key, null, scheduling.cancel(scheduleTopic, id));
  }

  private Producer<byte[], byte[]> sender() {
    Producer<byte[], byte[]> known = sender;
    return known == null ? openSender() : known;
  }

  /** Nobody who waits for a message is helped by another few milliseconds of waiting. */
  private synchronized Producer<byte[], byte[]> openSender() {
    Producer<byte[], byte[]> known = sender;
    if (known == null) {
      known =
          Producer.open(
              cluster,
              ClientProperties.of("linger.ms", "0").overriddenBy(settings.values()),
              Serializer.bytes(),
              Serializer.bytes());
      sender = known;
    }
    return known;
  }

  /**
   * Has a topic's messages dealt with, shared with all who consume for the same group. Begins with
   * the oldest one, and later where the group has stopped: a message is done when its handler
   * returns. Returns when this is closed, or the thread is interrupted.
   *
   * <p>Deletions (tombstones) are skipped, and the first one is logged. To receive them, pass
   * {@link Deletions}.
   *
   * @param group the name of what is done with the messages, as {@code "billing"}
   * @param type what they are read as: text, bytes, or a class for JSON
   * @throws ClientException if a message failed for good, and there is no {@link
   *     Handling#deadLetter}
   */
  public <T> void consume(
      String topic, String group, Class<T> type, Handler<? super T> handler, Handling how) {
    consumeRecords(topic, group, decoding(type, handler, skipping(topic)), how);
  }

  /**
   * Consumes messages and deletions. A deletion is ordered, retried and put aside like a message.
   * With {@link Handling#inKeyOrder} it comes between its key's earlier and later messages. It has
   * no id, so {@link Handling#once} never leaves it out.
   *
   * @throws ClientException if either failed for good, and there is no {@link Handling#deadLetter}
   */
  public <T> void consume(
      String topic,
      String group,
      Class<T> type,
      Handler<? super T> handler,
      Deletions<?> deletions,
      Handling how) {
    consumeRecords(topic, group, decoding(type, handler, deletions.ofKeys(formats)), how);
  }

  /** A record with neither key nor value deletes nothing. */
  private <T> Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> decoding(
      Class<T> type, Handler<? super T> handler, Handler<ByteBuffer> deletedKeys) {
    Deserializer<T> reader = formats.reader(type);
    return record -> {
      ByteBuffer key = record.key();
      ByteBuffer value = record.value();
      if (value != null) {
        handler.handle(reader.deserialize(value.duplicate()));
      } else if (key != null) {
        deletedKeys.handle(key.duplicate());
      }
    };
  }

  private static Handler<ByteBuffer> skipping(String topic) {
    AtomicBoolean isTold = new AtomicBoolean();
    return key -> {
      if (!isTold.getAndSet(true)) {
        LoggerFactory.getLogger(Barnabas.class)
            .warn("Skipping the deletions in {}: pass Deletions.of(...) to receive them", topic);
      }
    };
  }

  /**
   * Consumes whole records as bytes, with keys, headers and offsets. A deletion's value is null.
   */
  public void consumeRecords(
      String topic,
      String group,
      Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler,
      Handling how) {
    Producer<byte[], byte[]> producer =
        Producer.open(
            cluster, settings.overriddenBy(DEAD_LETTERS), Serializer.bytes(), Serializer.bytes());
    try {
      Runnable onAssigned = () -> {};
      var unlessDone = handler;
      if (how.once() != null) {
        DoneIds done =
            new DoneIds(cluster, producer, topic, group, MessageId.in(formats, how.once()));
        unlessDone = done.before(handler);
        onAssigned = done::catchUp;
      }
      Attempts attempts = new Attempts(unlessDone, how, producer);
      run(topic, new MessageLoop(member(group, how), how, attempts, onAssigned));
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  /**
   * Works on a topic as a queue, in a share group: any number of processes can share one partition.
   * A message is accepted when its handler returns, and released for another delivery when that
   * throws. A new group starts at the oldest message, and a failed one is retried with a back-off
   * until it is done or dead-lettered. The group's settings on the brokers override that, and
   * Apache Kafka applies its own defaults. Returns when this is closed, or the thread is
   * interrupted.
   *
   * <pre>{@code
   * barnabas.queue("orders", "billing", Order.class, this::charge, 16);
   * }</pre>
   *
   * <p>Deletions (tombstones) are accepted without a call, and the first one is logged. To receive
   * them, pass {@link Deletions}.
   *
   * @param atOnce how many handlers run at the same time, at most
   * @throws ClientException if the brokers refuse for good, or have no share groups
   */
  public <T> void queue(
      String topic, String group, Class<T> type, Handler<? super T> handler, int atOnce) {
    run(topic, new QueueLoop(cluster, group, decoding(type, handler, skipping(topic)), atOnce));
  }

  /**
   * Works on a queue's messages and deletions. A deletion is accepted or released like a message.
   *
   * @throws ClientException if the brokers refuse for good, or have no share groups
   */
  public <T> void queue(
      String topic,
      String group,
      Class<T> type,
      Handler<? super T> handler,
      Deletions<?> deletions,
      int atOnce) {
    var records = decoding(type, handler, deletions.ofKeys(formats));
    run(topic, new QueueLoop(cluster, group, records, atOnce));
  }

  private void run(String topic, HandlerLoop messages) {
    consuming.add(messages);
    if (isClosed) {
      messages.stop();
    }
    try {
      messages.run(topic);
    } finally {
      consuming.remove(messages);
    }
  }

  private Consumer<ByteBuffer, ByteBuffer> member(String group, Handling how) {
    String handoverMs = Long.toString(how.deadline().plus(HANDOVER_MARGIN).toMillis());
    return Consumer.open(
        cluster,
        CONSUMING
            .overriddenBy(Map.of("rebalance.timeout.ms", handoverMs))
            .overriddenBy(settings.values())
            .overriddenBy(committedFor(group)),
        Deserializer.buffers(),
        Deserializer.buffers());
  }

  private static Map<String, String> committedFor(String group) {
    return Map.of("group.id", group, "enable.auto.commit", "false");
  }

  /** A producer; close it when it is not needed any more. */
  public <K, V> Producer<K, V> producer(Serializer<? super K> keys, Serializer<? super V> values) {
    return Producer.openForApplication(cluster, settings, keys, values);
  }

  /**
   * A consumer, to be closed when it is not needed any more. Unless {@code auto.offset.reset} is
   * set, a group without an offset starts at the oldest record.
   *
   * @param groupId of the group that it is to be a member of
   */
  public <K, V> Consumer<K, V> consumer(
      String groupId, Deserializer<? extends K> keys, Deserializer<? extends V> values) {
    ClientProperties all =
        ClientProperties.of("auto.offset.reset", groupId.isEmpty() ? "latest" : "earliest")
            .overriddenBy(settings.values())
            .overriddenBy(Map.of("group.id", groupId));
    return Consumer.open(cluster, all, keys, values);
  }

  /**
   * Ends what {@link #consume} and {@link #queue} do, after the messages that are being dealt with,
   * and closes the connections. {@link Handling#deadline} says how long those may take. Open
   * producers send what they hold, for as long as {@code delivery.timeout.ms} allows, and abort
   * their transactions. Open consumers leave their groups. In a handler or a callback it returns at
   * once, and the rest follows.
   */
  @Override
  public void close() {
    isClosed = true;
    List<HandlerLoop> running = List.copyOf(consuming);
    running.forEach(HandlerLoop::stop);
    if (cluster.loop().shard().isCurrent()
        || running.stream().anyMatch(HandlerLoop::isHandlerThread)) {
      Thread.ofPlatform().daemon(false).name("barnabas-close").start(this::close);
      return;
    }
    boolean wasInterrupted = Thread.interrupted();
    running.forEach(HandlerLoop::awaitEnd);
    cluster.close();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
