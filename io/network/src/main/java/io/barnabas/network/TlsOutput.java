package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * Holds back what is to be encrypted until the socket takes more, and brings files into memory
 * piece by piece: what is encrypted can't go from the file to the socket. One shard.
 */
final class TlsOutput extends ChannelDuplexHandler {
  /** Encrypted and sent at once. */
  private static final int PIECE_BYTES = 128 * 1024;

  private static final int RECORD_BYTES = 16 * 1024;

  /** Netty encrypts up to the high mark for each system call, and that takes memory until sent. */
  private static final WriteBufferWaterMark ONE_PIECE =
      new WriteBufferWaterMark(RECORD_BYTES / 2, PIECE_BYTES);

  private static final WriteBufferWaterMark ONE_RECORD =
      new WriteBufferWaterMark(RECORD_BYTES / 2, RECORD_BYTES);

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final BooleanSupplier isMemoryShort;
  private boolean isSending;

  TlsOutput(BooleanSupplier isMemoryShort) {
    this.isMemoryShort = isMemoryShort;
  }

  private int pieceBytes() {
    return isMemoryShort.getAsBoolean() ? RECORD_BYTES : PIECE_BYTES;
  }

  private static final class Waiting {
    private final Object message;
    private final ChannelPromise promise;
    private int sentBytes;

    private Waiting(Object message, ChannelPromise promise) {
      this.message = message;
      this.promise = promise;
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    waiting.add(new Waiting(message, promise));
    if (!context.channel().isOpen()) {
      failAll();
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    send(context);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    send(context);
    context.fireChannelWritabilityChanged();
  }

  /** Sending changes whether the channel is writable, which comes back here. */
  private void send(ChannelHandlerContext context) {
    if (isSending) {
      return;
    }
    isSending = true;
    context
        .channel()
        .config()
        .setWriteBufferWaterMark(isMemoryShort.getAsBoolean() ? ONE_RECORD : ONE_PIECE);
    do {
      int unflushedBytes = 0;
      int maxBytes = context.channel().isWritable() ? pieceBytes() : 0;
      while (!waiting.isEmpty() && unflushedBytes < maxBytes) {
        unflushedBytes += sendNext(context, waiting.element());
      }
      context.flush();
    } while (!waiting.isEmpty() && context.channel().isWritable());
    isSending = false;
  }

  private int sendNext(ChannelHandlerContext context, Waiting next) {
    if (next.message instanceof FileSliceRegion region) {
      return sendPiece(context, next, region);
    }
    ByteBuf message = (ByteBuf) next.message;
    int bytes = Math.min(pieceBytes(), message.readableBytes());
    if (bytes < message.readableBytes()) {
      ChannelFuture _ = context.write(message.readRetainedSlice(bytes), context.voidPromise());
      return bytes;
    }
    waiting.remove();
    ChannelFuture _ = context.write(next.message, next.promise);
    return bytes;
  }

  /** The system has the file in memory, by {@link ColdReads}. */
  private int sendPiece(ChannelHandlerContext context, Waiting next, FileSliceRegion region) {
    int bytes = Math.min(pieceBytes(), (int) region.count() - next.sentBytes);
    ByteBuf piece = context.alloc().directBuffer(bytes);
    try {
      region.read(piece, next.sentBytes, bytes);
    } catch (IOException e) {
      piece.release();
      waiting.remove();
      fail(next, e);
      return 0;
    }
    next.sentBytes += bytes;
    if (next.sentBytes == region.count()) {
      waiting.remove();
      region.release();
      ChannelFuture _ = context.write(piece, next.promise);
    } else {
      ChannelFuture _ = context.write(piece, context.voidPromise());
    }
    return bytes;
  }

  private static void fail(Waiting given, IOException cause) {
    ReferenceCountUtil.release(given.message);
    given.promise.tryFailure(cause);
  }

  /** The close future is told at once; channelInactive only in a later task. */
  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    whenDone(context.channel().closeFuture(), _ -> failAll());
  }

  private void failAll() {
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      fail(next, new ClosedChannelException());
    }
  }
}
