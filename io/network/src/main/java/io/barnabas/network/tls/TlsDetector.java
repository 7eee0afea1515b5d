package io.barnabas.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets one port serve TLS and plaintext. Neither a Kafka request nor an HTTP request begins as a
 * TLS handshake does. Confined to its channel's event loop.
 */
public final class TlsDetector extends ChannelInboundHandlerAdapter {
  private static final byte HANDSHAKE_RECORD = 22;

  /** A silent client counts as plaintext, which puts it under the limit for idle connections. */
  private static final long SILENCE_SECONDS = 30;

  /** Adds the connection's handlers behind the context. */
  public interface Setup {
    void install(ChannelHandlerContext context, boolean isTls);
  }

  private final Setup setup;
  private @Nullable Future<?> deadline;

  public TlsDetector(Setup setup) {
    this.setup = setup;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    deadline =
        context
            .executor()
            .schedule(() -> choose(context, false), SILENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf bytes && bytes.isReadable()) {
      choose(context, bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD);
    }
    context.fireChannelRead(message);
  }

  private void choose(ChannelHandlerContext context, boolean isTls) {
    setup.install(context, isTls);
    context.pipeline().remove(this);
  }

  /** A probe that connects and resets must not reach the end of an empty pipeline. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }
}
