package io.barnabas.coordinator.group.streams.topology;

import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.Status;
import org.jspecify.annotations.Nullable;

/** The status codes of a StreamsGroupHeartbeat response (KIP-1071). */
public enum StreamsStatus {
  STALE_TOPOLOGY(0),
  MISSING_SOURCE_TOPICS(1),
  INCORRECTLY_PARTITIONED_TOPICS(2),
  MISSING_INTERNAL_TOPICS(3),
  SHUTDOWN_APPLICATION(4),
  ASSIGNMENT_DELAYED(5),
  MISSING_CLIENT_TAGS(6);

  private static final int MAX_DETAIL_CHARS = 2_000;

  private final byte code;

  StreamsStatus(int code) {
    this.code = (byte) code;
  }

  public Status with(String detail) {
    return new Status()
        .statusCode(code)
        .statusDetail(
            detail.length() > MAX_DETAIL_CHARS
                ? detail.substring(0, MAX_DETAIL_CHARS) + "..."
                : detail);
  }

  public boolean is(@Nullable Status status) {
    return status != null && status.statusCode() == code;
  }
}
