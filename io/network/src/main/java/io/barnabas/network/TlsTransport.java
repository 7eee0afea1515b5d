package io.barnabas.network;

import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.network.tls.TlsContext;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A transport that encrypts. Shares shards, memory and limits with the one below it. */
public record TlsTransport(NettyTransport transport, TlsContext context) implements Transport {
  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return context.canListen()
        ? transport.listen(address, acceptor, new TlsLayer(transport, context))
        : CompletableFuture.failedStage(
            new BindException(
                address + ": a TLS listener needs a certificate; set ssl.keystore.location"));
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    return transport.connect(shard, address, handler, new TlsLayer(transport, context));
  }

  @Override
  public void lookUpAhead(InetSocketAddress address) {
    transport.lookUpAhead(address);
  }
}
