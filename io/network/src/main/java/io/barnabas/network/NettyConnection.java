package io.barnabas.network;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Transport.FrameHandler;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One accepted connection: frames in, answers out in the order of the requests. It is the only
 * handler of its channel. One shard.
 */
final class NettyConnection extends ChannelInboundHandlerAdapter
    implements Connection, TurnEnd.Member {
  private static final Logger LOG = LoggerFactory.getLogger(NettyConnection.class);

  /** How long a client may hold memory without progress while others need it. */
  private static final long MAX_STALL_MS = 5_000;

  /** How long an upload may hold the heap while others wait: well below the ISR's time limit. */
  private static final long MAX_HEAP_UPLOAD_MS = 10_000;

  private final ConnectionSlot slot;
  private final long id;
  private final Channel channel;
  private final ShardConnections siblings;
  private final Listener listener;
  private final ConnectionMemory account;
  private final FrameReader reader;
  private final FrameWriter writer;
  private final ReadGate gate;
  private final RequestMemory.Waiter waiter = this::onMemoryFreed;
  private final ExchangeQueue exchanges = new ExchangeQueue();
  private final ColdReads coldReads;
  private final WriteProgress progress = new WriteProgress();
  private final ReadProgress readProgress = new ReadProgress();
  private final ResponseBacklog backlog;
  private @Nullable FrameHandler handler;
  private long responseBytes;
  private long readNs;
  private long lastActivityNs;
  private boolean isStranger;
  private boolean closed;
  private boolean draining;
  private boolean dispatching;
  private boolean awaitsTurnEnd;

  NettyConnection(ConnectionSlot slot) {
    this.slot = slot;
    id = slot.id;
    channel = slot.channel;
    siblings = slot.connections;
    listener = slot.listener;
    backlog = new ResponseBacklog(channel, this::atTurnEnd);
    account = new ConnectionMemory(siblings.memory());
    reader = new FrameReader(account, siblings.heap(), listener.limits().maxFrameBytes());
    writer = new FrameWriter(channel, siblings.heap().maxDirectBytes);
    coldReads =
        new ColdReads(siblings.shard().disk(), siblings.shard().timers(), (int) id, this::close);
    gate = new ReadGate(listener.limits(), account, waiter);
  }

  FrameReader reader() {
    return reader;
  }

  ConnectionMemory account() {
    return account;
  }

  boolean isResponseMemoryShort() {
    return siblings.slowReaders().isMemoryShort();
  }

  Listener listener() {
    return listener;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public NettyShard shard() {
    return siblings.shard();
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return (InetSocketAddress) channel.remoteAddress();
  }

  @Override
  public InetSocketAddress localAddress() {
    return (InetSocketAddress) channel.localAddress();
  }

  /** By TLS: {@link TlsHandshake} has let the connection begin, so the other side is known. */
  @Override
  public Optional<String> certifiedName() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(tls.engine().getSession().getPeerPrincipal().getName());
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<SSLSession> tlsSession() {
    return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
        .map(it -> it.engine().getSession());
  }

  @Override
  public void distrust(int maxFrameBytes) {
    isStranger = true;
    reader.limitFrames(Math.min(maxFrameBytes, listener.limits().maxFrameBytes()));
  }

  @Override
  public void trust() {
    isStranger = false;
    siblings.strangers().holds(this, 0);
    reader.limitFrames(listener.limits().maxFrameBytes());
  }

  @Override
  public void closeWhenAnswered() {
    if (!closed) {
      ChannelFuture _ = drain();
    }
  }

  @Override
  public void close(String reason) {
    if (!closed) {
      closingLine(reason).ifPresent(LOG::info);
      closeChannel();
    }
  }

  /** Closes it and frees its responses at once. */
  void evict(String reason) {
    closingLine(reason).ifPresent(LOG::warn);
    draining = true;
    slot.abort();
  }

  private Optional<String> closingLine(String reason) {
    return listener
        .transport()
        .loggable(channel, reason)
        .map(it -> "Closing connection " + id + " of " + channel.remoteAddress() + ": " + it);
  }

  /** The channel tells of its end in a later task; no request is taken up until then. */
  private void closeChannel() {
    draining = true;
    channel.config().setAutoRead(false);
    ChannelFuture _ = channel.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (listener.isClosed()) {
      closeChannel();
      return;
    }
    lastActivityNs = shard().clock().monotonicNs();
    readProgress.reset(lastActivityNs);
    siblings.add(this);
    handler = listener.acceptor().accept(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object buffer) {
    // What was read is in the reader's memory, which has an owner of its own.
    ReferenceCountUtil.release(buffer);
    readNs = shard().clock().monotonicNs();
    lastActivityNs = readNs;
    slot.markUsed(readNs);
    dispatch();
  }

  private void dispatch() {
    FrameHandler target = handler;
    if (dispatching || draining || target == null) {
      return;
    }
    dispatching = true;
    try {
      dispatchTo(target);
    } catch (InvalidFrameException e) {
      closingLine(String.valueOf(e.getMessage())).ifPresent(LOG::warn);
      closeChannel();
    } catch (RuntimeException e) {
      Defects.report(e);
      close("a request failed");
    } finally {
      dispatching = false;
    }
    if (!draining) {
      reader.releaseUnused();
      reconsiderReading();
      if (isStranger) {
        siblings.strangers().holds(this, Math.max(account.heldBytes(), reader.pendingBytes()));
      }
    }
  }

  private void dispatchTo(FrameHandler target) throws InvalidFrameException {
    while (!draining && mayDispatch()) {
      FrameReader.Frame frame = reader.nextFrame();
      if (frame == null) {
        return;
      }
      NettyExchange exchange = new NettyExchange(this, frame, readNs);
      exchanges.add(exchange);
      gate.onFrame();
      readProgress.reset(readNs);
      hand(exchange, target);
    }
  }

  /** A handler that throws has no claim to the frame any more. */
  private static void hand(NettyExchange exchange, FrameHandler target) {
    try {
      target.onFrame(exchange);
    } catch (RuntimeException e) {
      exchange.abandon();
      throw e;
    }
  }

  private boolean mayDispatch() {
    long unsentBytes = writer.unflushedBytes() + exchanges.waitingBytes();
    boolean isBehind = responseBytes > 0 && isResponseMemoryShort();
    return !isBehind && channel.isWritable() && gate.mayDispatch(exchanges.size(), unsentBytes);
  }

  private void reconsiderReading() {
    boolean mayRead = mayDispatch() && gate.mayRead(exchanges.size(), reader);
    if (mayRead != channel.config().isAutoRead()) {
      channel.config().setAutoRead(mayRead);
    }
  }

  ColdReads coldReads() {
    return coldReads;
  }

  /** One of this connection's exchanges has its answer in memory, or needs none. */
  void onSendable(NettyExchange exchange) {
    if (closed) {
      discard(exchange);
      return;
    }
    exchanges.onSendable(exchange, writer::write);
    if (exchanges.size() == 0) {
      gate.allAnswered();
    }
    if (writer.hasCopiedMuch()) {
      flush();
    }
    atTurnEnd();
  }

  private static void discard(NettyExchange exchange) {
    if (exchange.answer() != null) {
      FrameWriter.discard(exchange.answer());
    }
  }

  /** Has {@link #endTurn} called; more may be read than before. */
  void atTurnEnd() {
    if (!awaitsTurnEnd) {
      awaitsTurnEnd = true;
      siblings.turnEnd().add(this);
    }
  }

  /** Sends what was answered in this turn, and goes on where a limit had stopped it. */
  @Override
  public void endTurn() {
    awaitsTurnEnd = false;
    if (!closed) {
      flush();
      if (!channel.config().isAutoRead()) {
        dispatch();
      }
    }
  }

  private void flush() {
    if (writer.unflushedBytes() > 0) {
      lastActivityNs = shard().clock().monotonicNs();
      writer.flush();
      backlog.onFlushed(writer.takeCopiedBytes());
    }
    long bytes = channel.isOpen() ? backlog.bytes() + exchanges.waitingMemoryBytes() : 0;
    if (bytes != responseBytes) {
      responseBytes = bytes;
      siblings.slowReaders().holds(this, bytes);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    atTurnEnd();
  }

  /** Any thread. */
  private void onMemoryFreed() {
    if (!shard().loop().isShuttingDown()) {
      shard().execute(this::resumeAfterMemoryFreed);
    }
  }

  private void resumeAfterMemoryFreed() {
    gate.stopWaiting();
    dispatch();
  }

  /** Closes the connection if it is idle for too long, or stalls on memory that others need. */
  void sweep(long nowNs, boolean areRequestsWaiting, boolean isHeapWanted) {
    boolean hasMoved = progress.hasMoved(channel);
    if (hasMoved) {
      lastActivityNs = nowNs;
    }
    if (hasMoved || exchanges.size() > 0) {
      slot.markUsed(nowNs);
    }
    if (!channel.config().isAutoRead()) {
      readProgress.reset(nowNs);
    }
    long idleMs = (nowNs - lastActivityNs) / 1_000_000;
    long maxIdleMs = listener.limits().maxIdleMs();
    if (maxIdleMs >= 0 && idleMs >= maxIdleMs) {
      close("idle for " + idleMs + " ms (connections.max.idle.ms)");
    } else if (readProgress.stalledMs(reader.pendingBytes(), nowNs) >= MAX_STALL_MS
        && areRequestsWaiting) {
      evict("it does not finish its request, and others need the memory");
    } else if (isHeapWanted && reader.heapHeldMs(nowNs) >= MAX_HEAP_UPLOAD_MS) {
      evict("its large request arrives slowly, and others need the heap. Send smaller requests");
    }
  }

  /** Takes no more requests, and closes when the answers that are ready have been written. */
  ChannelFuture drain() {
    draining = true;
    channel.config().setAutoRead(false);
    writer.flush();
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    return channel.closeFuture();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    closed = true;
    draining = true;
    siblings.remove(this);
    reader.discard();
    writer.discard();
    exchanges.drop(FrameWriter::discard);
    coldReads.close();
    gate.close();
    siblings.heap().forget(waiter);
    if (handler != null) {
      handler.onClosed();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!isOfTheWire(cause)) {
      Defects.report(cause);
    }
    LOG.debug("Closing connection {} of {}: {}", id, channel.remoteAddress(), cause.toString());
    closeChannel();
  }

  /** A broken connection, or bytes that TLS can't decode. */
  static boolean isOfTheWire(Throwable cause) {
    return cause instanceof IOException || cause.getCause() instanceof IOException;
  }
}
