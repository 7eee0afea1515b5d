package io.barnabas.client.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;

/**
 * Detects fetch responses that have neither records nor an error because remote storage is slow.
 * Kafka sends these too. They don't indicate the log's end or a gap.
 *
 * <p>Internal: applications have no use for it.
 */
public final class PendingRecords {
  private PendingRecords() {}

  /** Whether a response lacks records that the log has at the fetch offset. */
  public static boolean in(PartitionData data, long offset) {
    return data.errorCode() == 0
        && offset < data.lastStableOffset()
        && (data.records() == null || data.records().sizeBytes() == 0);
  }

  /** Returns a retriable timeout error for records that did not arrive. */
  public static ClientException failure(TopicPartition partition, long offset) {
    return ServerErrorException.of(
        ErrorCode.REQUEST_TIMED_OUT.code(),
        "offset %d of %s was not read in time; remote storage may be slow"
            .formatted(offset, partition));
  }
}
