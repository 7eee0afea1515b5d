package io.barnabas.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslCloseCompletionEvent;

/**
 * Brings what was decrypted into the memory of the {@link FrameReader}, and tells the connection
 * once for each turn of reading. One shard.
 */
final class TlsInput extends ChannelDuplexHandler {
  private final FrameReader reader;
  private boolean hasRead;
  private boolean hasPeerClosed;

  TlsInput(FrameReader reader) {
    this.reader = reader;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf decrypted = (ByteBuf) message;
    try {
      while (decrypted.isReadable()) {
        copy(decrypted, reader.target(context.alloc()));
      }
    } finally {
      decrypted.release();
    }
  }

  private void copy(ByteBuf decrypted, ByteBuf target) {
    try {
      int attempted = target.writableBytes();
      int bytes = Math.min(attempted, decrypted.readableBytes());
      target.writeBytes(decrypted, bytes);
      reader.readSize().record(attempted, bytes);
      hasRead = true;
    } finally {
      target.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (hasRead) {
      hasRead = false;
      context.fireChannelRead(Unpooled.EMPTY_BUFFER);
    }
    context.fireChannelReadComplete();
  }

  /** A proxy may send close_notify and leave the socket open. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslCloseCompletionEvent close && close.isSuccess()) {
      hasPeerClosed = true;
      closeOnceDispatched(context);
    }
  }

  @Override
  public void read(ChannelHandlerContext context) {
    if (hasPeerClosed) {
      closeOnceDispatched(context);
    }
    context.read();
  }

  /**
   * A connection that has paused its reading may still hold requests, such as those with acks=0.
   */
  private static void closeOnceDispatched(ChannelHandlerContext context) {
    context
        .executor()
        .execute(
            () -> {
              if (context.channel().config().isAutoRead()) {
                var _ = context.channel().close();
              }
            });
  }
}
