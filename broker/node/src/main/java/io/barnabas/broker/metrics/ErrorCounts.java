package io.barnabas.broker.metrics;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Counts the error codes in the responses of one API. Confined to one shard. */
final class ErrorCounts implements IntConsumer {
  /**
   * Indexed by error code + 1, since UNKNOWN_SERVER_ERROR is -1. Most APIs need only the first two
   * slots.
   */
  private long[] counts = new long[2];

  @Override
  public void accept(int code) {
    int index = Math.max(0, code + 1);
    if (index >= counts.length) {
      counts = Arrays.copyOf(counts, index + 1);
    }
    counts[index]++;
  }

  void addTo(Totals totals, ApiKey api) {
    for (int index = 0; index < counts.length; index++) {
      if (counts[index] > 0) {
        totals.addErrors(api.apiName(), nameOf(index - 1), counts[index]);
      }
    }
  }

  private static String nameOf(int code) {
    return Stream.of(ErrorCode.values())
        .filter(it -> it.code() == code)
        .findFirst()
        .orElse(ErrorCode.UNKNOWN_SERVER_ERROR)
        .name();
  }
}
