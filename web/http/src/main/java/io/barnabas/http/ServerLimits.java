package io.barnabas.http;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import java.time.Duration;

/**
 * The limits of one server.
 *
 * @param connections the maximum number of keep-alive connections; see {@link ConnectionTable} for
 *     excess connections
 * @param headerTime the time limit for the TLS handshake, the request line and the headers together
 * @param stallTime how long a client may go without reading
 * @param transferTime the time limit for a whole request or response body, except streams
 */
public record ServerLimits(
    int connections, Duration headerTime, Duration stallTime, Duration transferTime) {
  /** Longer than load balancers keep an idle connection, so that they close it first. */
  static final Duration IDLE_TIME = Duration.ofMinutes(2);

  private static final int BYTES_PER_CONNECTION = 32 << 10;

  public static ServerLimits of(ResourceBudget budget) {
    long fitting =
        Math.min(budget.descriptors() / 16, budget.of(Share.CONSOLE) / BYTES_PER_CONNECTION);
    return new ServerLimits(
        Math.clamp(fitting, 16, 8192),
        Duration.ofSeconds(20),
        Duration.ofSeconds(20),
        Duration.ofMinutes(5));
  }

  public ServerLimits withConnections(int count) {
    return new ServerLimits(count, headerTime, stallTime, transferTime);
  }

  public ServerLimits withTimes(Duration stall, Duration transfer) {
    return new ServerLimits(connections, headerTime, stall, transfer);
  }

  /** A single address may use most of the connections, because it may be a load balancer. */
  int connectionsPerAddress() {
    return connections - connections / 8;
  }

  int reserve() {
    return Math.clamp(connections / 4, 32, 512);
  }
}
