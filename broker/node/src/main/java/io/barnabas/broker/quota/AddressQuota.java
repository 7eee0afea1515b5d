package io.barnabas.broker.quota;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;

/**
 * Closes the connections of an address that makes too many (KIP-612). They are not served, and not
 * closed at once either: the client would only come again.
 */
public record AddressQuota(ClientQuotas quotas, ConnectionAcceptor next)
    implements ConnectionAcceptor {
  @Override
  public FrameHandler accept(Connection connection) {
    Guarded guarded = new Guarded(connection, next.accept(connection));
    Stages.onSuccess(
        quotas.connect(
            connection.shard(), connection.remoteAddress().getAddress().getHostAddress()),
        guarded::refuse);
    return guarded;
  }

  private static final class Guarded implements FrameHandler {
    private final Connection connection;
    private final FrameHandler next;
    private boolean isRefused;

    Guarded(Connection connection, FrameHandler next) {
      this.connection = connection;
      this.next = next;
    }

    void refuse(int delayMs) {
      if (delayMs > 0) {
        isRefused = true;
        connection
            .shard()
            .timers()
            .schedule(delayMs, () -> connection.close("its address makes too many connections"));
      }
    }

    @Override
    public void onFrame(Exchange exchange) {
      if (isRefused) {
        exchange.complete();
      } else {
        next.onFrame(exchange);
      }
    }

    @Override
    public void onClosed() {
      next.onClosed();
    }
  }
}
