package io.barnabas.broker.simulated;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A transport that counts the exchanges which have not been ended. */
final class CountedExchanges implements Transport {
  private final Transport transport;
  private final List<InetSocketAddress> listenedAt = new ArrayList<>();
  private int open;

  CountedExchanges(Transport transport) {
    this.transport = transport;
  }

  int open() {
    return open;
  }

  List<InetSocketAddress> listenedAt() {
    return List.copyOf(listenedAt);
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    listenedAt.add(address);
    return transport.listen(address, connection -> new Counting(acceptor.accept(connection)));
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    return transport.connect(shard, address, handler);
  }

  private final class Counting implements FrameHandler {
    private final FrameHandler handler;

    Counting(FrameHandler handler) {
      this.handler = handler;
    }

    @Override
    public void onFrame(Exchange exchange) {
      open++;
      handler.onFrame(new Counted(exchange));
    }

    @Override
    public void onClosed() {
      handler.onClosed();
    }
  }

  private final class Counted implements Exchange {
    private final Exchange exchange;

    Counted(Exchange exchange) {
      this.exchange = exchange;
    }

    @Override
    public Connection connection() {
      return exchange.connection();
    }

    @Override
    public ByteBuffer frame() {
      return exchange.frame();
    }

    @Override
    public long receivedNs() {
      return exchange.receivedNs();
    }

    @Override
    public Runnable retain() {
      return exchange.retain();
    }

    @Override
    public void release() {
      exchange.release();
    }

    @Override
    public void respond(Outbound answer) {
      open--;
      exchange.respond(answer);
    }

    @Override
    public void complete() {
      open--;
      exchange.complete();
    }
  }
}
