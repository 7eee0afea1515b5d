package io.barnabas.observability.status;

/**
 * What clients have written and read since the broker started.
 *
 * @param appends batches that were to be appended, the refused ones too
 * @param reads partitions that were to be read, one for each fetch
 */
public record Traffic(
    long messagesIn,
    long bytesIn,
    long bytesOut,
    long appends,
    long failedAppends,
    long reads,
    long failedReads) {
  public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0, 0, 0);

  public Traffic plus(Traffic other) {
    return new Traffic(
        messagesIn + other.messagesIn,
        bytesIn + other.bytesIn,
        bytesOut + other.bytesOut,
        appends + other.appends,
        failedAppends + other.failedAppends,
        reads + other.reads,
        failedReads + other.failedReads);
  }
}
