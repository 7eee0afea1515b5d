package io.barnabas.mirrorsource;

import io.barnabas.protocol.message.FetchResponse;

/**
 * Keeps fetch sizes within the source's quota. Older Kafka brokers withhold any response larger
 * than the whole quota window, and still throttle the client for it (KAFKA-9677).
 */
public final class ResponseSize {
  private static final int MIN_BYTES = 4 << 10;
  static final int MAX_BYTES = 4 << 20;

  private int bytes = 128 << 10;

  public int bytes() {
    return bytes;
  }

  public void onResponse(FetchResponse response) {
    long received = 0;
    for (var topic : response.responses()) {
      for (var partition : topic.partitions()) {
        received += partition.records() == null ? 0 : partition.records().sizeBytes();
      }
    }
    if (response.throttleTimeMs() > 0 && response.responses().isEmpty()) {
      bytes = Math.max(MIN_BYTES, bytes / 4);
    } else if (received >= bytes / 2) {
      bytes = Math.min(MAX_BYTES, 2 * bytes);
    }
  }
}
