package io.barnabas.http;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import java.time.Duration;

/**
 * The bounds of one server.
 *
 * @param connections that are kept alive; see {@link ConnectionTable} for those beyond
 * @param headerTime for the TLS handshake, the request line and the headers together
 * @param stallTime how long a client may take no data
 * @param transferTime for a whole body in either direction, unless it is a stream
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

  /** An address may be a load balancer's, so it gets most. */
  int connectionsPerAddress() {
    return connections - connections / 8;
  }

  int reserve() {
    return Math.clamp(connections / 4, 32, 512);
  }
}
