package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.Listening;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open port. It accepts on the first shard's loop and gives each connection to the shard that
 * has the fewest.
 */
final class Listener extends ChannelInboundHandlerAdapter implements Listening {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
  private static final long RETRY_ACCEPT_MS = 1_000;
  private static final long DRAIN_WITHIN_MS = 2_000;

  private final ServerChannel channel;
  private final NettyTransport transport;
  private final ConnectionAcceptor acceptor;
  private final SocketLayer layer;
  private final InetSocketAddress configuredAddress;
  private final ConnectionCount count = new ConnectionCount();
  private volatile boolean closed;

  Listener(
      ServerChannel channel,
      NettyTransport transport,
      ConnectionAcceptor acceptor,
      SocketLayer layer,
      InetSocketAddress configuredAddress) {
    this.configuredAddress = configuredAddress;
    this.channel = channel;
    this.transport = transport;
    this.acceptor = acceptor;
    this.layer = layer;
  }

  InetSocketAddress configuredAddress() {
    return configuredAddress;
  }

  ConnectionCount count() {
    return count;
  }

  ServerChannel channel() {
    return channel;
  }

  ConnectionAcceptor acceptor() {
    return acceptor;
  }

  NettyTransport transport() {
    return transport;
  }

  ConnectionLimits limits() {
    return transport.limits();
  }

  @Override
  public InetSocketAddress address() {
    return (InetSocketAddress) channel.localAddress();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    Channel accepted = (Channel) message;
    InetSocketAddress remote = (InetSocketAddress) accepted.remoteAddress();
    ConnectionSlot slot =
        remote == null ? null : transport.admission().enter(this, accepted, remote.getAddress());
    if (slot == null) {
      accepted.unsafe().closeForcibly();
    } else {
      register(accepted, slot);
    }
  }

  private void register(Channel accepted, ConnectionSlot slot) {
    NettyConnection connection = new NettyConnection(slot);
    configure(accepted);
    layer.accept(accepted, connection);
    whenDone(accepted.closeFuture(), _ -> transport.onConnectionClosed(slot));
    whenDone(
        slot.connections.shard().loop().register(accepted),
        registered -> {
          if (!registered.isSuccess()) {
            LOG.warn("Can't accept {}", accepted.remoteAddress(), registered.cause());
            accepted.unsafe().closeForcibly();
          }
        });
  }

  private void configure(Channel accepted) {
    ByteBufAllocator allocator = transport.allocator();
    int maxUnsentBytes = limits().maxUnsentBytes();
    try {
      accepted.config().setOption(ChannelOption.TCP_NODELAY, true);
      accepted.config().setOption(ChannelOption.SO_KEEPALIVE, true);
      if (transport.options().sendBufferBytes() >= 0) {
        accepted.config().setOption(ChannelOption.SO_SNDBUF, transport.options().sendBufferBytes());
      }
    } catch (ChannelException reset) {
      // macOS refuses options once the peer has reset the connection. Its first read ends it.
      LOG.debug("Can't set the socket options of {}", accepted, reset);
    }
    accepted.config().setAllocator(allocator);
    accepted.config().setMessageSizeEstimator(AnswerSize.ESTIMATOR);
    accepted
        .config()
        .setWriteBufferWaterMark(new WriteBufferWaterMark(maxUnsentBytes / 2, maxUnsentBytes));
  }

  void setAccepting(boolean accepting) {
    if (!closed && channel.isRegistered()) {
      channel.config().setAutoRead(accepting);
    }
  }

  /** Out of file descriptors, most likely: accepting at once again would only spin. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.error("Can't accept a connection on {}", address(), Defects.check(cause));
    setAccepting(false);
    transport
        .acceptingShard()
        .timers()
        .schedule(RETRY_ACCEPT_MS, transport.admission()::reconsider);
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public CompletionStage<Void> close() {
    closed = true;
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    whenDone(channel.close(), _ -> stopped.complete(null));
    return stopped.thenCompose(_ -> drainAll());
  }

  private CompletionStage<Void> drainAll() {
    transport.admission().remove(this);
    return Stages.all(transport.connections(), this::drain);
  }

  private CompletableFuture<Void> drain(ShardConnections connections) {
    return CompletableFuture.supplyAsync(() -> connections.of(this), connections.shard())
        .thenCompose(found -> Stages.all(found, Listener::drain));
  }

  private static CompletableFuture<Void> drain(NettyConnection connection) {
    CompletableFuture<Void> gone = new CompletableFuture<>();
    ChannelFuture closing = connection.drain();
    Timers.Timer deadline =
        connection
            .shard()
            .timers()
            .schedule(DRAIN_WITHIN_MS, () -> connection.close("it does not read its responses"));
    whenDone(
        closing,
        _ -> {
          deadline.cancel();
          gone.complete(null);
        });
    return gone;
  }
}
