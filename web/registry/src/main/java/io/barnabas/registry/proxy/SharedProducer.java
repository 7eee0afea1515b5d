package io.barnabas.registry.proxy;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.BatchProducer;
import io.barnabas.client.produce.Partitioner;
import io.barnabas.client.produce.ProducerConfig;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import io.barnabas.client.produce.SerializedRecord;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of all requests, idempotently and with acks=all. Unlike the client library's
 * producer it never auto-creates a topic, which requires the caller's permission.
 */
final class SharedProducer {
  private static final int DELIVERY_TIMEOUT_MS = 30_000;

  /**
   * A producer keeps state for every topic that it has used, so it is replaced after this many
   * topics.
   */
  private static final int MAX_TOPICS = 10_000;

  /** A large request is written in slices, so that it leaves room in the buffer for others. */
  private static final int SLICE_RECORDS = 10_000;

  private static final int SLICE_BYTES = 2 << 20;

  private final Cluster cluster;
  private final ProducerConfig config;
  private Generation current;

  private record Generation(
      Brokers brokers, Topics topics, BatchProducer batches, Map<Uuid, ReadWriteLock> used) {}

  SharedProducer(Cluster cluster, int bufferBytes) {
    this.cluster = cluster;
    config =
        ProducerConfig.forBulk(
            new ClientProperties(
                Map.of(
                    "acks",
                    "all",
                    "linger.ms",
                    "0",
                    "buffer.memory",
                    Integer.toString(bufferBytes),
                    "delivery.timeout.ms",
                    Integer.toString(DELIVERY_TIMEOUT_MS))));
    current = newGeneration();
  }

  /**
   * Creates a producer with its own connections, because a write that waits for replicas blocks
   * later requests on its connection.
   */
  private Generation newGeneration() {
    Shard shard = cluster.loop().shard();
    Brokers brokers = new Brokers(cluster.config(), cluster.brokers().connections().fresh());
    Topics topics = new Topics(shard, brokers, cluster.retries(), false, 300_000);
    BatchProducer batches =
        new BatchProducer(
            shard,
            brokers,
            topics,
            cluster.retries(),
            config,
            bound -> ThreadLocalRandom.current().nextInt(bound));
    return new Generation(brokers, topics, batches, new ConcurrentHashMap<>());
  }

  private synchronized Generation generationFor(TopicView topic) {
    if (!current.used().containsKey(topic.id()) && current.used().size() >= MAX_TOPICS) {
      Generation old = current;
      cluster
          .loop()
          .tell(
              () ->
                  cluster
                      .loop()
                      .shard()
                      .timers()
                      .schedule(10L * DELIVERY_TIMEOUT_MS, () -> retire(old)));
      current = newGeneration();
    }
    return current;
  }

  private static void retire(Generation old) {
    old.batches().abandon(new ClientException(ClientException.Kind.TIMEOUT, "the write timed out"));
    old.brokers().connections().close();
  }

  /** Blocks until every record has succeeded or failed. */
  ProduceResults write(
      TopicView topic, int count, IntFunction<ProducerRecord<byte[], byte[]>> records) {
    Generation generation = generationFor(topic);
    learn(generation.topics(), topic);
    ProduceResults results = new ProduceResults(count);
    int keyless = somePartition(topic);
    while (results.count() < count && !results.isStalled()) {
      List<Sent> taken = writeSlice(generation, topic, keyless, results.count(), count, records);
      if (taken.isEmpty()) {
        break;
      }
      taken.forEach(sent -> await(sent, results));
    }
    if (results.count() < count) {
      ClientException unsent =
          new ClientException(
              ClientException.Kind.BUFFER_FULL,
              results.isStalled()
                  ? "not written, because an earlier record of the request failed"
                  : "not written: the proxy's buffer of %d bytes is full"
                      .formatted(config.batching().bufferBytes()));
      while (results.count() < count) {
        results.failed(unsent);
      }
    }
    return results;
  }

  /**
   * Updates the producer's metadata if the topic is new, was recreated, or has gained partitions.
   */
  private void learn(Topics topics, TopicView topic) {
    TopicView known = topics.known(topic.name());
    if (known == null) {
      cluster.loop().call(() -> topics.topic(topic.name(), cluster.config().patienceMs()));
    } else if (!known.id().equals(topic.id())
        || known.partitions().size() < topic.partitions().size()) {
      cluster.loop().call(topics::refresh);
    }
  }

  /**
   * Requests share batches, so another caller's invalid record can fail this request's records.
   * These are then resent in batches of their own. The topic's lock is held only while records are
   * added to batches, so that a stalled partition blocks no other request.
   */
  private static List<Sent> writeSlice(
      Generation generation,
      TopicView topic,
      int keyless,
      int from,
      int count,
      IntFunction<ProducerRecord<byte[], byte[]>> records) {
    ReadWriteLock lock =
        generation.used().computeIfAbsent(topic.id(), _ -> new ReentrantReadWriteLock());
    List<Sent> taken =
        holding(lock.readLock(), () -> sendSlice(generation, topic, keyless, from, count, records));
    int[] invalid = IntStream.range(0, taken.size()).filter(i -> isInvalid(taken.get(i))).toArray();
    if (invalid.length > 0) {
      List<Sent> again =
          holding(
              lock.writeLock(),
              () -> {
                generation.batches().endBatches(topic);
                List<Sent> own =
                    sendSlice(
                        generation,
                        topic,
                        keyless,
                        0,
                        invalid.length,
                        i -> records.apply(from + invalid[i]));
                generation.batches().endBatches(topic);
                return own;
              });
      for (int i = 0; i < again.size(); i++) {
        taken.set(invalid[i], again.get(i));
      }
    }
    return taken;
  }

  private static List<Sent> holding(Lock lock, Supplier<List<Sent>> send) {
    lock.lock();
    try {
      return send.get();
    } finally {
      lock.unlock();
    }
  }

  /** Blocks until the send has completed. */
  private static boolean isInvalid(Sent sent) {
    try {
      var _ = sent.await();
      return false;
    } catch (ClientException e) {
      return ServerErrorException.isAmong(e, ErrorCode.INVALID_RECORD);
    }
  }

  private static List<Sent> sendSlice(
      Generation generation,
      TopicView topic,
      int keyless,
      int from,
      int count,
      IntFunction<ProducerRecord<byte[], byte[]>> records) {
    List<Sent> taken = new ArrayList<>();
    long nowMs = System.currentTimeMillis();
    long bytes = 0;
    for (int i = from; i < Math.min(count, from + SLICE_RECORDS) && bytes < SLICE_BYTES; i++) {
      ProducerRecord<byte[], byte[]> record = records.apply(i);
      bytes += length(record.key()) + length(record.value());
      int partition = partitionOf(record, topic, keyless);
      Sent sent =
          generation
              .batches()
              .trySend(
                  topic,
                  partition,
                  new SerializedRecord(
                      nowMs, wrap(record.key()), wrap(record.value()), record.headers()));
      if (sent == null) {
        break;
      }
      taken.add(sent);
    }
    return taken;
  }

  private static int partitionOf(
      ProducerRecord<byte[], byte[]> record, TopicView topic, int keyless) {
    if (record.partition() != null) {
      return record.partition();
    }
    return record.key() == null
        ? keyless
        : Partitioner.byKey().partition(record, record.key(), topic.partitions().size());
  }

  /**
   * Picks one partition for all keyless records of a request. The producer's partitioner would
   * split them up.
   */
  private static int somePartition(TopicView topic) {
    List<PartitionView> led = topic.partitions().stream().filter(PartitionView::hasLeader).toList();
    List<PartitionView> choices = led.isEmpty() ? topic.partitions() : led;
    return choices.get(ThreadLocalRandom.current().nextInt(choices.size())).index();
  }

  private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
    return bytes == null ? null : ByteBuffer.wrap(bytes);
  }

  private static int length(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private static void await(Sent sent, ProduceResults results) {
    try {
      results.written(sent.await());
    } catch (ClientException e) {
      results.failed(e);
    }
  }
}
