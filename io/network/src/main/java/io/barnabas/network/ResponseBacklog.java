package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * Measures the memory held by a connection's responses that are flushed but not yet written to the
 * socket.
 */
final class ResponseBacklog {
  private final Channel channel;
  private final Runnable onShrunk;
  private long copiedBytes;

  ResponseBacklog(Channel channel, Runnable onShrunk) {
    this.channel = channel;
    this.onShrunk = onShrunk;
  }

  /**
   * Tracks flushed bytes only if some are still pending. Usually the socket accepts them all at
   * once.
   */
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

  /**
   * Without TLS, only copied bytes count: other pending bytes are in files or in the tail cache.
   */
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
