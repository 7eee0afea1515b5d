package io.barnabas.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Brings what was decrypted into the memory of the {@link FrameReader}, and tells the connection
 * once for each turn of reading. One shard.
 */
final class TlsInput extends ChannelInboundHandlerAdapter {
  private final FrameReader reader;
  private boolean hasRead;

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
}
