package io.barnabas.registry.http;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import java.time.Duration;

/**
 * The limits of one server.
 *
 * @param memoryBytes the memory for requests in progress
 * @param queueTime how long a request waits for memory
 * @param transferTime the time limit for receiving a body or sending a response
 */
public record HttpLimits(
    long memoryBytes, int bodyBytes, int streams, Duration queueTime, Duration transferTime) {
  private static final int MB = 1 << 20;

  /** Streams may use at most half of the connections, which leaves the rest for other requests. */
  static HttpLimits of(ResourceBudget budget, int connections) {
    long memory = budget.of(Share.CONSOLE) / 2;
    return new HttpLimits(
        memory,
        Math.clamp(memory / 16, 2 * MB, 16 * MB),
        Math.clamp(connections / 2, 1, 256),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60));
  }

  /** The maximum number of tokens in one body. Each token becomes a node of about 100 bytes. */
  public int jsonTokens() {
    return bodyBytes / 8;
  }
}
