package io.barnabas.config;

/** What the coordinators of transactions go by. */
public final class TransactionTerms {
  private final ConfigValues values;

  TransactionTerms(ConfigValues values) {
    this.values = values;
  }

  /** Partitions of the transactions' topic when it is made. */
  public int topicNumPartitions() {
    return values.intOf("transaction.state.log.num.partitions");
  }

  /** Replicas of that topic, where there are as many brokers. */
  public short topicReplicationFactor() {
    return values.shortOf("transaction.state.log.replication.factor");
  }

  /** Replicas that must have what is decided, where there are as many. */
  public int topicMinInSync() {
    return values.intOf("transaction.state.log.min.isr");
  }

  public int topicSegmentBytes() {
    return values.intOf("transaction.state.log.segment.bytes");
  }

  /** The longest time-out that a producer may ask for. */
  public int maxTimeoutMs() {
    return values.intOf("transaction.max.timeout.ms");
  }

  /** How often transactions are looked for that have lasted too long. */
  public int timeoutCheckIntervalMs() {
    return values.intOf("transaction.abort.timed.out.transaction.cleanup.interval.ms");
  }

  /** How long a transactional id is kept that is not used. */
  public int idExpirationMs() {
    return values.intOf("transactional.id.expiration.ms");
  }

  /** How often such ids are looked for. */
  public int expirationCheckIntervalMs() {
    return values.intOf("transaction.remove.expired.transaction.cleanup.interval.ms");
  }
}
