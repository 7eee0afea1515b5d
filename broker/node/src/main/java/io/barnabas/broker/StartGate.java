package io.barnabas.broker;

import io.barnabas.broker.security.PendingHandler;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import java.util.concurrent.CompletableFuture;

/**
 * Holds requests back until the broker is in service. Before that, its metadata may name it as the
 * leader of logs that it has lost, and followers would cut theirs to match. Any thread.
 */
final class StartGate {
  private final CompletableFuture<Void> opened = new CompletableFuture<>();

  /** Lets all requests through, in the order in which they came. */
  void open() {
    opened.complete(null);
  }

  /** Connections that come when it is open have nothing in their way. */
  ConnectionAcceptor before(ConnectionAcceptor next) {
    return connection -> {
      FrameHandler handler = next.accept(connection);
      return opened.isDone()
          ? handler
          : new PendingHandler(connection, opened.thenApplyAsync(_ -> handler, connection.shard()));
    };
  }
}
