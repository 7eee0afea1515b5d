package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.PartitionData;

/**
 * While remote storage is slow, a broker responds to a fetch with neither records nor an error, as
 * Kafka does. That is no end and no gap.
 *
 * <p>Internal: applications have no use for it.
 */
@Internal
public final class PendingRecords {
  private PendingRecords() {}

  /** Whether a response lacks records that the log has at the fetch offset. */
  public static boolean in(PartitionData data, long offset) {
    return data.errorCode() == 0
        && offset < data.lastStableOffset()
        && (data.records() == null || data.records().sizeBytes() == 0);
  }

  /** It is retriable. */
  public static ClientException failure(TopicPartition partition, long offset) {
    return ServerErrorException.of(
        ErrorCode.REQUEST_TIMED_OUT.code(),
        "offset %d of %s was not read in time; remote storage may be slow"
            .formatted(offset, partition));
  }
}
