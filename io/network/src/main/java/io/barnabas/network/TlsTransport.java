package io.barnabas.network;

import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.network.tls.TlsContext;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A transport that encrypts. Shares shards, memory and limits with the one below it.
 *
 * @param servesPlaintext whether its listeners also accept connections without TLS
 */
public record TlsTransport(NettyTransport transport, TlsContext context, boolean servesPlaintext)
    implements Transport {
  public TlsTransport(NettyTransport transport, TlsContext context) {
    this(transport, context, false);
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    TlsLayer tls = new TlsLayer(transport, context);
    return context.canListen()
        ? transport.listen(address, acceptor, servesPlaintext ? new MixedLayer(tls) : tls)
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
