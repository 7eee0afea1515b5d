package io.barnabas.registry.proxy;

import static io.barnabas.client.ServerErrorException.isAmong;
import static io.barnabas.protocol.ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
import static io.barnabas.protocol.ErrorCode.INVALID_RECORD;
import static io.barnabas.protocol.ErrorCode.INVALID_TIMESTAMP;
import static io.barnabas.protocol.ErrorCode.INVALID_TOPIC_EXCEPTION;
import static io.barnabas.protocol.ErrorCode.MESSAGE_TOO_LARGE;
import static io.barnabas.protocol.ErrorCode.POLICY_VIOLATION;
import static io.barnabas.protocol.ErrorCode.RECORD_LIST_TOO_LARGE;
import static io.barnabas.protocol.ErrorCode.TOPIC_AUTHORIZATION_FAILED;

import com.fasterxml.jackson.core.JsonGenerator;
import io.barnabas.client.ClientException;
import io.barnabas.client.produce.RecordMetadata;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The outcome of each record of a produce request, in order. Uses 16 bytes per record. */
final class ProduceResults {
  private static final int NOT_RETRIABLE = 1;
  private static final int RETRIABLE = 2;

  private final int[] partitions;
  private final long[] offsets;
  private final @Nullable ClientException[] failures;
  private int count;
  private int status = 200;

  ProduceResults(int records) {
    partitions = new int[records];
    offsets = new long[records];
    failures = new ClientException[records];
  }

  void written(RecordMetadata record) {
    partitions[count] = record.partition().partition();
    offsets[count++] = record.offset();
  }

  /** Consecutive equal failures share one exception, because stack traces are large. */
  void failed(ClientException failure) {
    ClientException last = count == 0 ? null : failures[count - 1];
    boolean isSame = last != null && Objects.equals(last.getMessage(), failure.getMessage());
    failures[count++] = isSame ? last : failure;
    status = Math.max(status, statusOf(failure));
  }

  /**
   * Returns 200 only if every record was written. The highest status wins, because senders repeat a
   * request after a 5xx, and drop it after a 4xx.
   */
  int status() {
    return status;
  }

  private static int statusOf(ClientException failure) {
    if (isRetriable(failure)) {
      return 503;
    }
    if (isAmong(failure, MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE)) {
      return 413;
    }
    if (isAmong(failure, TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED)) {
      return 403;
    }
    return isAmong(
            failure, INVALID_RECORD, INVALID_TIMESTAMP, INVALID_TOPIC_EXCEPTION, POLICY_VIOLATION)
        ? 422
        : 500;
  }

  void requireAllWritten() {
    for (ClientException failure : failures) {
      if (failure != null) {
        throw failure;
      }
    }
  }

  int count() {
    return count;
  }

  /** Whether the last record failed with a retriable error, which the next record would hit too. */
  boolean isStalled() {
    return count > 0 && isRetriable(failures[count - 1]);
  }

  private static boolean isRetriable(@Nullable Throwable failure) {
    return failure instanceof ClientException known
        && (known.isRetriable() || isRetriable(known.getCause()));
  }

  /** Writes the response's {@code offsets}. */
  void writeTo(JsonGenerator json) throws IOException {
    json.writeArrayFieldStart("offsets");
    for (int i = 0; i < count; i++) {
      ClientException failure = failures[i];
      json.writeStartObject();
      if (failure == null) {
        json.writeNumberField("partition", partitions[i]);
        json.writeNumberField("offset", offsets[i]);
        json.writeNullField("error_code");
        json.writeNullField("error");
      } else {
        json.writeNullField("partition");
        json.writeNullField("offset");
        json.writeNumberField("error_code", isRetriable(failure) ? RETRIABLE : NOT_RETRIABLE);
        json.writeStringField("error", failure.getMessage());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
