package io.barnabas.network;

import io.barnabas.network.tls.TlsDetector;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;

/** Accepts connections with and without TLS, and opens them with TLS. */
record MixedLayer(TlsLayer tls) implements SocketLayer {
  @Override
  public void accept(Channel channel, NettyConnection connection) {
    channel.config().setRecvByteBufAllocator(new TlsReadLoop(connection.reader()));
    channel
        .pipeline()
        .addLast(new TlsDetector((context, isTls) -> install(context, isTls, connection)));
  }

  /** Netty keeps a channel's first read loop, so plaintext is copied as decrypted bytes are. */
  private void install(ChannelHandlerContext context, boolean isTls, NettyConnection connection) {
    if (isTls) {
      tls.accept(context.channel(), connection);
    } else {
      context.pipeline().addLast(new TlsInput(connection.reader()), connection);
      context.fireChannelActive();
    }
  }

  @Override
  public void connect(
      Channel channel, InetSocketAddress address, FrameReader reader, ChannelHandler connection) {
    tls.connect(channel, address, reader, connection);
  }
}
