package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;

/** Measures the memory of what one connection has flushed and its socket has not taken. */
final class ResponseBacklog {
  private final Channel channel;
  private final Runnable onShrunk;
  private long copiedBytes;

  ResponseBacklog(Channel channel, Runnable onShrunk) {
    this.channel = channel;
    this.onShrunk = onShrunk;
  }

  /** Mostly the socket has taken everything, and there is nothing to follow. */
  void onFlushed(long bytes) {
    if (bytes > 0 && pendingBytes() > 0) {
      copiedBytes += bytes;
      whenDone(
          channel.writeAndFlush(Unpooled.EMPTY_BUFFER),
          _ -> {
            copiedBytes -= bytes;
            onShrunk.run();
          });
    }
  }

  /** Without TLS, what is pending beside the copies is files and the tail cache. */
  long bytes() {
    long pending = pendingBytes();
    return copiedBytes
        + (pending > 0 && channel.pipeline().get(TlsOutput.class) != null ? pending : 0);
  }

  private long pendingBytes() {
    ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
    return pending == null ? 0 : pending.totalPendingWriteBytes();
  }
}
