package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection that this process opened. It is the only handler of its channel. One shard. */
final class NettyOutboundConnection extends ChannelInboundHandlerAdapter
    implements OutboundConnection, TurnEnd.Member {
  private static final Logger LOG = LoggerFactory.getLogger(NettyOutboundConnection.class);

  /**
   * More than any answer; less than the first letters of a peer that speaks HTTP or TLS come to.
   */
  private static final int MAX_ANSWER_BYTES = 1 << 30;

  /**
   * Linux's ECONNREFUSED, as Netty's native transport reports it. The words depend on the locale.
   */
  private static final String REFUSED = "error(-111)";

  private final NettyTransport transport;
  private final Channel channel;
  private final ShardConnections siblings;
  private final AnswerHandler handler;
  private final FrameReader reader;
  private final FrameWriter writer;
  private final RequestMemory.Waiter waiter = () -> onShard(this::reconsiderReading);
  private final List<Outbound> early = new ArrayList<>(1);
  private boolean established;
  private boolean closed;
  private boolean awaitsTurnEnd;
  private boolean staysDirect;
  private long reads;
  private Runnable onEstablished = () -> {};
  private @Nullable IOException reason;

  NettyOutboundConnection(
      NettyTransport transport, Channel channel, ShardConnections siblings, AnswerHandler handler) {
    this.transport = transport;
    this.channel = channel;
    this.siblings = siblings;
    this.handler = handler;
    reader =
        new FrameReader(
            new ConnectionMemory(siblings.answerMemory()), siblings.heap(), MAX_ANSWER_BYTES);
    writer = new FrameWriter(channel, siblings.heap().maxDirectBytes);
  }

  FrameReader reader() {
    return reader;
  }

  void open(InetSocketAddress resolved, Runnable whenEstablished) {
    onEstablished = whenEstablished;
    siblings.shard().execute(() -> register(resolved));
  }

  private void onShard(Runnable task) {
    if (!siblings.shard().loop().isShuttingDown()) {
      siblings.shard().execute(task);
    }
  }

  private void register(InetSocketAddress address) {
    if (!closed) {
      whenDone(siblings.shard().loop().register(channel), done -> connect(done, address));
    }
  }

  private void connect(Future<? super Void> registered, InetSocketAddress address) {
    if (registered.isSuccess()) {
      whenDone(channel.connect(address), this::onConnected);
    } else {
      end(asIo(registered.cause()));
    }
  }

  private void onConnected(Future<? super Void> connected) {
    if (connected.isSuccess()) {
      established = true;
      early.forEach(this::send);
      early.clear();
      onEstablished.run();
    } else {
      end(asIo(connected.cause()));
    }
  }

  /** Operators read the reason, so it drops the system call that Netty's native transport names. */
  private static IOException asIo(Throwable cause) {
    String text = String.valueOf(cause.getMessage());
    String plain = text.replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    if (plain.equals(text)) {
      return cause instanceof IOException io ? io : new IOException(cause);
    }
    // Netty throws it for local faults too, but callers take it as proof that nobody listens.
    return cause instanceof ConnectException && text.contains(REFUSED)
        ? new ConnectException(plain.replaceFirst(": \\S*/", " at "))
        : new IOException(plain);
  }

  @Override
  public void send(Outbound frame) {
    if (closed) {
      FrameWriter.discard(frame);
    } else if (!established) {
      early.add(frame);
    } else {
      writer.write(frame);
      atTurnEnd();
    }
  }

  private void atTurnEnd() {
    if (!awaitsTurnEnd) {
      awaitsTurnEnd = true;
      siblings.turnEnd().add(this);
    }
  }

  /** What was asked in one turn of the shard leaves in one write. */
  @Override
  public void endTurn() {
    awaitsTurnEnd = false;
    if (!closed && writer.unflushedBytes() > 0) {
      writer.flush();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object buffer) {
    // What was read is in the reader's memory, which has an owner of its own.
    ReferenceCountUtil.release(buffer);
    reads++;
    try {
      readFrames();
    } catch (InvalidFrameException e) {
      end(new IOException("This is not a Kafka listener, or it needs TLS", e));
    }
  }

  @Override
  public boolean isEstablished() {
    return established;
  }

  @Override
  public long reads() {
    return reads;
  }

  private void readFrames() throws InvalidFrameException {
    FrameReader.Frame frame = closed ? null : reader.nextFrame();
    while (frame != null) {
      staysDirect = false;
      handler.onAnswer(new LentFrame(frame.bytes(), frame.memory()::release));
      frame = closed ? null : reader.nextFrame();
    }
    reconsiderReading();
    reader.releaseUnused();
  }

  /** A response can't be refused, so one that the heap can't take tries direct memory. */
  private void reconsiderReading() {
    int bytes = closed || staysDirect ? 0 : reader.largeBytes();
    if (bytes == 0) {
      return;
    }
    LargeFrame large = siblings.heap().tryBegin(bytes, waiter);
    channel.config().setAutoRead(large != null);
    if (large != null && large.shortage == null) {
      reader.continueIn(large);
    } else if (large != null && large.shortage != null) {
      large.giveBack.run();
      staysDirect = siblings.heap().mayFitDirectMemory(bytes);
      if (!staysDirect) {
        String why = "A response's " + large.shortage.reason();
        transport
            .loggable(channel, why)
            .ifPresent(
                it -> LOG.warn("Closing the connection to {}: {}", channel.remoteAddress(), it));
        end(new IOException(why));
      }
    }
  }

  @Override
  public void close() {
    if (!closed) {
      endTurn();
      closed = true;
      release();
    }
  }

  /** The reader may be in use further up the stack, so its memory goes with the channel. */
  private void release() {
    siblings.heap().forget(waiter);
    early.forEach(FrameWriter::discard);
    early.clear();
    writer.discard();
    if (channel.isRegistered()) {
      ChannelFuture _ = channel.close();
    } else {
      channel.unsafe().closeForcibly();
    }
  }

  private void end(IOException cause) {
    if (!closed) {
      closed = true;
      release();
      handler.onClosed(cause);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    reader.discard();
    end(reason == null ? new EOFException("The other side closed the connection") : reason);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!NettyConnection.isOfTheWire(cause)) {
      Defects.report(cause);
    }
    if (reason == null) {
      reason = asIo(cause);
    }
    ChannelFuture _ = channel.close();
  }
}
