package io.barnabas.broker.console;

import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.network.PeerLogLimit;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Connects to this broker inside the process, and to all others over the network.
 *
 * @param isOwn whether an address is this broker's
 * @param shard of the broker, that works on the requests
 * @param listener that clients of this kind would have come by
 */
record InnerTransport(
    Transport network,
    Predicate<InetSocketAddress> isOwn,
    Shard shard,
    InetSocketAddress listener,
    ConnectionAcceptor acceptor,
    PeerLogLimit logLimit)
    implements Transport {
  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor other) {
    return network.listen(address, other);
  }

  @Override
  public OutboundConnection connect(Shard asker, InetSocketAddress address, AnswerHandler handler) {
    return isOwn.test(address)
        ? new InnerConnection(asker, shard, listener, acceptor, handler, logLimit)
        : network.connect(asker, address, handler);
  }
}
