package io.barnabas.broker;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.environment.task.Stages;
import java.util.ArrayDeque;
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
      if (opened.isDone()) {
        return handler;
      }
      EarlyConnection early = new EarlyConnection(handler);
      Stages.runAfter(opened, () -> connection.shard().execute(early::admit));
      return early;
    };
  }

  private static final class EarlyConnection implements FrameHandler {
    private final FrameHandler next;
    private final ArrayDeque<Exchange> held = new ArrayDeque<>();
    private boolean isAdmitted;

    EarlyConnection(FrameHandler next) {
      this.next = next;
    }

    void admit() {
      while (!held.isEmpty()) {
        next.onFrame(held.remove());
      }
      isAdmitted = true;
    }

    @Override
    public void onFrame(Exchange exchange) {
      if (isAdmitted) {
        next.onFrame(exchange);
      } else {
        held.add(exchange);
      }
    }

    @Override
    public void onClosed() {
      while (!held.isEmpty()) {
        held.remove().complete();
      }
      next.onClosed();
    }
  }
}
