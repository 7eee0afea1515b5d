package io.barnabas.broker.metrics;

import io.barnabas.observability.status.Traffic;

/** Counts what clients write to a topic and read from it. Plain fields, for one shard. */
final class TopicCounters {
  private long messagesIn;
  private long bytesIn;
  private long bytesOut;
  private long appends;
  private long failedAppends;
  private long reads;
  private long failedReads;

  void appended(long messages, long bytes) {
    appends++;
    messagesIn += messages;
    bytesIn += bytes;
  }

  void appendFailed() {
    appends++;
    failedAppends++;
  }

  void read(long bytes) {
    reads++;
    bytesOut += bytes;
  }

  void readFailed() {
    reads++;
    failedReads++;
  }

  Traffic figures() {
    return new Traffic(messagesIn, bytesIn, bytesOut, appends, failedAppends, reads, failedReads);
  }
}
