package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;

/**
 * Holds the settings of a consumer, but for those of its group.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param fetching how much is read at a time
 * @param readCommitted whether records of transactions that are open or aborted are left out
 * @param resetPolicy where to go on when an offset is no longer, or not yet, there
 * @param maxPollRecords what one {@code poll} gives at most
 * @param autoCreateTopics whether a topic that is not there may be created by the broker
 * @param metadataMaxAgeMs how often to look for new leaders and partitions
 */
public record ConsumerConfig(
    Fetching fetching,
    boolean readCommitted,
    ResetPolicy resetPolicy,
    int maxPollRecords,
    boolean autoCreateTopics,
    int metadataMaxAgeMs) {

  /**
   * How much is read at a time.
   *
   * @param maxWaitMs how long a broker waits for records before it answers without
   * @param minBytes how much a broker waits for
   * @param maxBytes what one answer should not exceed
   * @param maxPartitionBytes what one partition's part of an answer should not exceed
   * @param rack where the consumer is, so that a replica nearby may serve it; empty for nowhere
   */
  public record Fetching(
      int maxWaitMs, int minBytes, int maxBytes, int maxPartitionBytes, String rack) {}

  /**
   * From properties with Kafka's names.
   *
   * @throws ClientException if one has a bad value
   */
  public static ConsumerConfig from(ClientProperties properties) {
    return new ConsumerConfig(
        new Fetching(
            properties.number("fetch.max.wait.ms", 500),
            properties.number("fetch.min.bytes", 1),
            properties.number("fetch.max.bytes", 50 << 20),
            properties.number("max.partition.fetch.bytes", 1 << 20),
            properties.text("client.rack", "")),
        isReadCommitted(properties.text("isolation.level", "read_uncommitted")),
        ResetPolicy.parse(properties.text("auto.offset.reset", "latest")),
        Math.max(1, properties.number("max.poll.records", 500)),
        properties.flag("allow.auto.create.topics", true),
        properties.number("metadata.max.age.ms", 300_000));
  }

  private static boolean isReadCommitted(String value) {
    return switch (value) {
      case "read_committed" -> true;
      case "read_uncommitted" -> false;
      default ->
          throw ClientProperties.invalid(
              "isolation.level", value, "read_committed or read_uncommitted", null);
    };
  }
}
