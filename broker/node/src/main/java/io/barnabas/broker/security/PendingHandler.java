package io.barnabas.broker.security;

import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport.FrameHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a connection's frames, in order, until their handler is chosen. Confined to one shard.
 */
public final class PendingHandler implements FrameHandler {
  private final Queue<Exchange> held = new ArrayDeque<>();
  private @Nullable FrameHandler chosen;
  private boolean isClosed;

  /**
   * Waits for {@code choice}, which must complete on the connection's shard. If it fails, the
   * connection is closed.
   */
  public PendingHandler(Connection connection, CompletionStage<FrameHandler> choice) {
    Stages.whenDone(
        choice,
        (handler, failure) -> {
          if (failure != null) {
            onClosed();
            connection.close(String.valueOf(Failure.of(failure).message()));
          } else if (isClosed) {
            handler.onClosed();
          } else {
            chosen = handler;
            while (!held.isEmpty()) {
              handler.onFrame(held.remove());
            }
          }
        });
  }

  @Override
  public void onFrame(Exchange exchange) {
    if (isClosed) {
      exchange.complete();
    } else if (chosen == null || !held.isEmpty()) {
      held.add(exchange);
    } else {
      chosen.onFrame(exchange);
    }
  }

  @Override
  public void onClosed() {
    isClosed = true;
    while (!held.isEmpty()) {
      held.remove().complete();
    }
    if (chosen != null) {
      chosen.onClosed();
    }
  }
}
