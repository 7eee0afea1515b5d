package io.barnabas.broker.console;

import io.barnabas.client.network.ResponseTooLargeException;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.network.PeerLogLimit;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
  private static final Logger LOG = LoggerFactory.getLogger(InnerTransport.class);

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor other) {
    return network.listen(address, other);
  }

  @Override
  public OutboundConnection connect(Shard asker, InetSocketAddress address, AnswerHandler handler) {
    AnswerHandler logging =
        new AnswerHandler() {
          @Override
          public void onAnswer(LentFrame frame) {
            handler.onAnswer(frame);
          }

          @Override
          public void onClosed(IOException reason) {
            if (ResponseTooLargeException.isBehind(reason)) {
              logLimit
                  .admit(null, "Give this broker a larger heap", asker.clock().monotonicNs())
                  .ifPresent(
                      it ->
                          LOG.warn(
                              "A read inside the broker failed, because {}. {}",
                              reason.getMessage(),
                              it));
            }
            handler.onClosed(reason);
          }
        };
    return isOwn.test(address)
        ? new InnerConnection(asker, shard, listener, acceptor, logging)
        : network.connect(asker, address, logging);
  }
}
