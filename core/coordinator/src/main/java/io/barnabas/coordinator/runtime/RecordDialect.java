package io.barnabas.coordinator.runtime;

import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.coordinator.TransactionLogValue;

/** Says for which releases of Kafka a coordinator's records are written. All versions are read. */
public enum RecordDialect {
  NEWEST,

  /** Without tagged fields, which Kafka reads only since 3.5 (KIP-915). */
  KAFKA_2;

  private static final short OFFSET_VERSION = 3;
  private static final short TRANSACTION_VERSION = 0;

  /** The record as it is written. */
  CoordinatorRecord spell(CoordinatorRecord record) {
    if (this == NEWEST) {
      return record;
    }
    return switch (record.value()) {
      case OffsetCommitValue offset when record.valueVersion() > OFFSET_VERSION ->
          new CoordinatorRecord(record.key(), untagged(offset), OFFSET_VERSION);
      case TransactionLogValue transaction ->
          new CoordinatorRecord(record.key(), untagged(transaction), TRANSACTION_VERSION);
      case null, default -> record;
    };
  }

  /** A mirror link's copy is still known by its time. */
  private static OffsetCommitValue untagged(OffsetCommitValue value) {
    return new OffsetCommitValue()
        .offset(value.offset())
        .leaderEpoch(value.leaderEpoch())
        .metadata(value.metadata())
        .commitTimestamp(value.commitTimestamp())
        .expireTimestamp(value.expireTimestamp())
        .topicId(value.topicId());
  }

  private static TransactionLogValue untagged(TransactionLogValue value) {
    return new TransactionLogValue()
        .producerId(value.producerId())
        .producerEpoch(value.producerEpoch())
        .transactionTimeoutMs(value.transactionTimeoutMs())
        .transactionStatus(value.transactionStatus())
        .transactionPartitions(value.transactionPartitions())
        .transactionLastUpdateTimestampMs(value.transactionLastUpdateTimestampMs())
        .transactionStartTimestampMs(value.transactionStartTimestampMs());
  }
}
