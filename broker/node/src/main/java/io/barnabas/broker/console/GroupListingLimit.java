package io.barnabas.broker.console;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.protocol.ApiKey;
import java.nio.ByteBuffer;

/**
 * Keeps the console from listing more groups than it has memory for. It copies every group that it
 * lists, with its offsets, and groups may borrow most of the heap that it shares with the broker.
 */
record GroupListingLimit(ConnectionAcceptor broker) implements ConnectionAcceptor {
  @Override
  public FrameHandler accept(Connection connection) {
    FrameHandler requests = broker.accept(connection);
    return new FrameHandler() {
      @Override
      public void onFrame(Exchange exchange) {
        ByteBuffer frame = exchange.frame();
        if (frame.getShort(frame.position()) == ApiKey.LIST_GROUPS.id()
            && hasTooMany(connection.shard())) {
          connection.close("its groups take more memory than the console has: raise the heap");
        } else {
          requests.onFrame(exchange);
        }
      }

      @Override
      public void onClosed() {
        requests.onClosed();
      }
    };
  }

  private static boolean hasTooMany(Shard shard) {
    return shard.stateMemory().of(StateMemory.Kind.GROUPS).usedBytes()
        > shard.budget().of(Share.CONSOLE);
  }
}
