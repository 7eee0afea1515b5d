package io.barnabas.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;

/** Lies between a socket and the frames of its connection. */
interface SocketLayer {
  /** Frames as they are. */
  SocketLayer PLAIN =
      new SocketLayer() {
        @Override
        public void accept(Channel channel, NettyConnection connection) {
          install(channel, connection.reader(), connection);
        }

        private void install(Channel channel, FrameReader reader, ChannelHandler connection) {
          channel.config().setRecvByteBufAllocator(new ReadLoop(reader));
          channel.pipeline().addLast(connection);
        }

        @Override
        public void connect(
            Channel channel,
            InetSocketAddress address,
            FrameReader reader,
            ChannelHandler connection) {
          install(channel, reader, connection);
        }
      };

  /** Sets up a channel that a client opened. */
  void accept(Channel channel, NettyConnection connection);

  /** Sets up a channel that is to be connected to an address. */
  void connect(
      Channel channel, InetSocketAddress address, FrameReader reader, ChannelHandler connection);
}
