package io.barnabas.broker.metrics;

import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;

/** The metrics that are sums over all shards, with Kafka's names. */
public enum Sum {
  BYTES_REJECTED(MetricTypes.TOPICS, "BytesRejectedPerSec", "bytes"),
  INVALID_CRC(MetricTypes.TOPICS, "InvalidMessageCrcRecordsPerSec", "requests"),
  INVALID_MAGIC(MetricTypes.TOPICS, "InvalidMagicNumberRecordsPerSec", "requests"),
  INVALID_OFFSET(MetricTypes.TOPICS, "InvalidOffsetOrSequenceRecordsPerSec", "requests"),
  NO_KEY(MetricTypes.TOPICS, "NoKeyCompactedTopicRecordsPerSec", "requests"),
  PRODUCE_CONVERSIONS(MetricTypes.TOPICS, "ProduceMessageConversionsPerSec", "requests"),
  FETCH_CONVERSIONS(MetricTypes.TOPICS, "FetchMessageConversionsPerSec", "requests"),
  REPLICATION_IN(MetricTypes.TOPICS, "ReplicationBytesInPerSec", "bytes"),
  REPLICATION_OUT(MetricTypes.TOPICS, "ReplicationBytesOutPerSec", "bytes"),
  REASSIGNMENT_IN(MetricTypes.TOPICS, "ReassignmentBytesInPerSec", "bytes"),
  REASSIGNMENT_OUT(MetricTypes.TOPICS, "ReassignmentBytesOutPerSec", "bytes"),
  PRODUCER_IDS(MetricTypes.REPLICAS, "ProducerIdCount"),
  LATE_TRANSACTIONS(MetricTypes.REPLICAS, "PartitionsWithLateTransactionsCount"),
  REASSIGNING(MetricTypes.REPLICAS, "ReassigningPartitions"),
  GROUP_OFFSETS(MetricTypes.GROUPS, "NumOffsets"),
  FETCH_SESSIONS(MetricTypes.FETCH_SESSIONS, "NumIncrementalFetchSessions"),
  FETCH_SESSION_PARTITIONS(MetricTypes.FETCH_SESSIONS, "NumIncrementalFetchPartitionsCached"),
  FETCH_SESSION_EVICTIONS(
      MetricTypes.FETCH_SESSIONS, "IncrementalFetchSessionEvictionsPerSec", "evictions"),
  QUEUED_REQUESTS(MetricTypes.CHANNEL, "RequestQueueSize"),
  EXPIRED_CONNECTIONS(MetricTypes.SOCKETS, "ExpiredConnectionsKilledCount");

  private final String domain;
  private final String type;
  private final String metric;

  /** The meter's unit; empty for a gauge. */
  private final String unit;

  Sum(MetricType type, String metric) {
    this(type, metric, "");
  }

  Sum(MetricType type, String metric, String unit) {
    this.domain = type.domain();
    this.type = type.type();
    this.metric = metric;
    this.unit = unit;
  }

  boolean isOfBrokersOnly() {
    return this != EXPIRED_CONNECTIONS && this != QUEUED_REQUESTS;
  }

  void write(MetricWriter out, long value) {
    if (unit.isEmpty()) {
      out.gauge(new MetricType(domain, type), metric, value);
    } else {
      out.meter(new MetricType(domain, type), metric, value, unit);
    }
  }
}
