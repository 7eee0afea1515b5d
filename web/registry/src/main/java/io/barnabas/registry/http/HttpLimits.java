package io.barnabas.registry.http;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import java.time.Duration;

/**
 * The bounds of one server.
 *
 * @param memoryBytes for the requests in progress
 * @param queueTime how long a request waits for memory
 * @param transferTime how long a body may take to arrive, or a response to leave
 */
public record HttpLimits(
    long memoryBytes, int bodyBytes, int streams, Duration queueTime, Duration transferTime) {
  private static final int MB = 1 << 20;

  /** Streams leave half of the connections to requests. */
  static HttpLimits of(ResourceBudget budget, int connections) {
    long memory = budget.of(Share.CONSOLE) / 2;
    return new HttpLimits(
        memory,
        Math.clamp(memory / 16, 2 * MB, 16 * MB),
        Math.clamp(connections / 2, 1, 256),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60));
  }

  /** Of one body. A token becomes a node of about a hundred bytes. */
  public int jsonTokens() {
    return bodyBytes / 8;
  }
}
