package io.barnabas.network;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a connection begin when both sides have agreed on a key, and says in one line why they have
 * not. One shard.
 */
final class TlsHandshake extends ChannelDuplexHandler {
  private static final Logger LOG = LoggerFactory.getLogger(TlsHandshake.class);

  private final NettyTransport transport;
  private boolean failed;
  private boolean isClosedHere;

  TlsHandshake(NettyTransport transport) {
    this.transport = transport;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    // It begins in userEventTriggered.
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        context.fireChannelActive();
      } else {
        fail(context, handshake.cause());
      }
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    isClosedHere = true;
    ChannelFuture _ = context.close(promise);
  }

  private void fail(ChannelHandlerContext context, Throwable cause) {
    String why = reason(cause);
    // A node gives up its probes during their handshakes, and neither side is at fault then.
    if (!isClosedHere && !why.contains("user_canceled")) {
      transport
          .loggable(context.channel(), why)
          .ifPresent(
              it ->
                  LOG.warn(
                      "TLS handshake failed with {}: {}", context.channel().remoteAddress(), it));
    }
    context.fireExceptionCaught(new IOException("No TLS: " + why, cause));
    failed = true;
  }

  private static String reason(Throwable cause) {
    return switch (cause) {
      case NotSslRecordException _ ->
          "it speaks plaintext, and this listener TLS; clients need security.protocol=SSL or"
              + " SASL_SSL";
      case ClosedChannelException _ -> "it closed the connection during the handshake";
      case SSLException e
          when e.getCause() != null
              && !String.valueOf(e.getMessage())
                  .contains(String.valueOf(e.getCause().getMessage())) ->
          e.getMessage() + ": " + e.getCause();
      default -> String.valueOf(cause.getMessage());
    };
  }

  /** The same failure comes a second time, as what the decoder threw. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!failed) {
      context.fireExceptionCaught(cause);
    }
  }
}
