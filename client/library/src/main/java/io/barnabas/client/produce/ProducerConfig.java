package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a producer.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param delivery how a batch is brought to its leader
 * @param batching how records are gathered
 * @param compressionLevel -1 or 0 leaves it to the codec
 * @param transactional null if it has no transactions
 */
public record ProducerConfig(
    Delivery delivery,
    Batching batching,
    CompressionType compression,
    int compressionLevel,
    @Nullable Transactional transactional) {
  static final int MOST_IN_FLIGHT = 5;
  private static final int BULK_BATCH_BYTES = 256 << 10;

  /**
   * How a batch is brought to its leader.
   *
   * @param acks 0: do not wait; 1: the leader has it; -1: all in-sync replicas have it
   * @param idempotent whether a repeated attempt can't write twice (KIP-98)
   * @param maxInFlight requests to one broker that may be unanswered
   * @param retries how often an attempt is repeated
   * @param timeoutMs how long a record may take, from {@code send} on
   */
  public record Delivery(
      short acks, boolean idempotent, int maxInFlight, int retries, int timeoutMs) {
    /** Whether a batch that is sent again may come behind a later one. */
    boolean mayReorder() {
      return !idempotent && acks != 0 && retries > 0 && maxInFlight > 1;
    }
  }

  /**
   * How records are gathered.
   *
   * @param batchBytes what a batch should not exceed
   * @param grownBatchBytes the same for a busy partition; see {@link PartitionQueue#nextBatchBytes}
   * @param lingerMs how long a batch waits for more records
   * @param bufferBytes what all batches may come to that are not written yet
   * @param maxBlockMs how long {@code send} waits for memory, or for what it must know of a topic
   * @param maxRequestBytes what one request should not exceed
   */
  public record Batching(
      int batchBytes,
      int grownBatchBytes,
      int lingerMs,
      long bufferBytes,
      int maxBlockMs,
      int maxRequestBytes) {
    boolean isGrown(int bytes) {
      return grownBatchBytes > batchBytes && bytes > batchBytes;
    }
  }

  /**
   * What the cluster has to know of a producer with transactions.
   *
   * @param id outlives the producer: the next one of the same id ends what this one has left open
   * @param timeoutMs after which the cluster aborts a transaction by itself
   */
  public record Transactional(String id, int timeoutMs) {}

  /**
   * From properties with Kafka's names.
   *
   * @throws ClientException if one has a bad value, or two contradict each other
   */
  public static ProducerConfig from(ClientProperties properties) {
    return from(properties, 0);
  }

  /**
   * As {@link #from}, for a tool that loads data. Unless {@code batch.size} is set, the batches of
   * a busy partition grow, because five requests of 16 KB in flight leave its leader mostly idle.
   */
  public static ProducerConfig forBulk(ClientProperties properties) {
    return from(properties, properties.text("batch.size", "").isEmpty() ? BULK_BATCH_BYTES : 0);
  }

  private static ProducerConfig from(ClientProperties properties, int bulkBatchBytes) {
    int batchBytes = properties.number("batch.size", 16_384);
    int lingerMs = properties.number("linger.ms", 5);
    int bufferBytes = properties.number("buffer.memory", 32 << 20);
    int maxRequestBytes = properties.number("max.request.size", 1 << 20);
    CompressionType compression = compression(properties.text("compression.type", "none"));
    Delivery delivery = delivery(properties, lingerMs);
    // A topic may refuse a grown batch. Without idempotence, its split could reorder records.
    int grownBytes =
        delivery.idempotent()
            ? Math.min(bulkBatchBytes, Math.min(maxRequestBytes / 4, bufferBytes / 8))
            : 0;
    Batching batching =
        new Batching(
            batchBytes,
            Math.max(batchBytes, grownBytes),
            lingerMs,
            bufferBytes,
            properties.number("max.block.ms", 60_000),
            maxRequestBytes);
    return new ProducerConfig(
        delivery,
        batching,
        compression,
        compressionLevel(properties, compression),
        transactional(properties, delivery));
  }

  private static @Nullable Transactional transactional(
      ClientProperties properties, Delivery delivery) {
    String id = properties.text("transactional.id", "");
    if (!id.isEmpty() && !delivery.idempotent()) {
      throw new ClientException(
          "transactional.id needs acks=all, retries and enable.idempotence=true");
    }
    return id.isEmpty()
        ? null
        : new Transactional(id, properties.number("transaction.timeout.ms", 60_000));
  }

  private static Delivery delivery(ClientProperties properties, int lingerMs) {
    short acks = acks(properties.text("acks", "all"));
    int maxInFlight = properties.number("max.in.flight.requests.per.connection", MOST_IN_FLIGHT);
    int retries = properties.number("retries", Integer.MAX_VALUE);
    boolean idempotent = properties.flag("enable.idempotence", acks == -1 && retries > 0);
    if (idempotent && acks != -1) {
      throw new ClientException("enable.idempotence needs acks=all: set one of the two");
    }
    if (idempotent && maxInFlight > MOST_IN_FLIGHT) {
      throw new ClientException(
          "max.in.flight.requests.per.connection=%d: an idempotent producer may have 5 at most, as brokers remember no more; use 5, or enable.idempotence=false"
              .formatted(maxInFlight));
    }
    int patienceMs =
        (int)
            Math.min(
                Integer.MAX_VALUE,
                (long) lingerMs + properties.number("request.timeout.ms", 30_000));
    int timeoutMs = properties.number("delivery.timeout.ms", Math.max(120_000, patienceMs));
    if (timeoutMs < patienceMs) {
      throw new ClientException(
          "delivery.timeout.ms=%d is too short: linger.ms and request.timeout.ms alone come to %d"
              .formatted(timeoutMs, patienceMs));
    }
    return new Delivery(acks, idempotent, Math.max(1, maxInFlight), retries, timeoutMs);
  }

  private static short acks(String value) {
    return switch (value) {
      case "all", "-1" -> -1;
      case "0" -> 0;
      case "1" -> 1;
      default -> throw ClientProperties.invalid("acks", value, "all, -1, 0 or 1", null);
    };
  }

  private static CompressionType compression(String value) {
    try {
      return CompressionType.ofName(value);
    } catch (IllegalArgumentException e) {
      throw ClientProperties.invalid(
          "compression.type", value, "none, gzip, snappy, lz4 or zstd", e);
    }
  }

  private static int compressionLevel(ClientProperties properties, CompressionType compression) {
    String name = "compression." + compression.configName() + ".level";
    String value = properties.text(name, Integer.toString(compression.defaultLevel()));
    try {
      int level = Integer.parseInt(value);
      if (compression.isLevelValid(level)) {
        return level;
      }
    } catch (NumberFormatException e) {
      throw ClientProperties.invalid(name, value, "a whole number", e);
    }
    throw ClientProperties.invalid(name, value, "a level that the codec has", null);
  }

  RecordBatchBuilder newBatch() {
    RecordBatchBuilder records = new RecordBatchBuilder(compression, compressionLevel);
    return transactional == null ? records : records.transactional();
  }
}
