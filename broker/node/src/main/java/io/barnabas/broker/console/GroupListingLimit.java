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
 * Stops the console from listing more groups than fit in its memory. The console copies every
 * listed group with its offsets, and the broker's groups may already fill most of the shared heap.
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
