package io.barnabas.broker.metrics;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import java.util.function.Function;

/** Counts a listener's connections in the metrics of each connection's shard. */
public record CountedListener(
    String name, Function<Shard, ShardMetrics> metrics, ConnectionAcceptor next)
    implements ConnectionAcceptor {
  @Override
  public FrameHandler accept(Connection connection) {
    ShardMetrics ofShard = metrics.apply(connection.shard());
    ConnectionCounts counts = ofShard.connectionsOf(name);
    FrameHandler handler = next.accept(connection);
    counts.onCreated(ofShard.nowNs());
    return new FrameHandler() {
      @Override
      public void onFrame(Exchange exchange) {
        handler.onFrame(exchange);
      }

      @Override
      public void onClosed() {
        counts.onClosed(ofShard.nowNs());
        handler.onClosed();
      }
    };
  }
}
