package io.barnabas.network;

import static io.barnabas.network.GuardedListener.whenDone;

import io.barnabas.environment.Defects;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.security.tls.TlsCapableTransport;
import io.barnabas.security.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.util.concurrent.Future;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * TCP. Listeners accept on the first shard; their connections are spread over all. Any thread may
 * call; stages complete on the first shard.
 *
 * <p>Every exchange has to be ended, after its connection has closed too: a frame may be in the
 * hands of a disk thread, so only its handler knows when its memory may be used again.
 */
public final class NettyTransport implements TlsCapableTransport {
  private static final long REFRESH_CERTIFICATES_EVERY_MS = 5_000;

  /** On each shard. */
  private static final long MAX_STRANGERS_BYTES = 8 << 20;

  private final ConnectionLimits limits;
  private final SocketOptions options;
  private final ByteBufAllocator allocator;
  private final RequestMemory memory;
  private final RequestMemory answerMemory = new RequestMemory(Long.MAX_VALUE);
  private final List<ShardConnections> connections;
  private final Admission admission;
  private final ResponseMemory responses;
  private final PeerLogLimit logLimit = new PeerLogLimit();
  private final HostAddresses hosts = new HostAddresses(InetAddress::getAllByName);

  /** A transport whose connections live on these shards. */
  public NettyTransport(
      NettyShards shards,
      ProcessLimits processLimits,
      ConnectionLimits limits,
      SocketOptions options) {
    this.limits = limits;
    this.options = options;
    memory = new RequestMemory(processLimits.maxRequestBytes());
    ResourceBudget budget = shards.all().getFirst().budget();
    allocator = NetworkMemory.allocator(budget);
    responses = new ResponseMemory(budget.of(Share.RESPONSES));
    long strangersBytes =
        Math.min(MAX_STRANGERS_BYTES, processLimits.maxRequestBytes() / 4 / shards.all().size());
    connections =
        shards.all().stream()
            .map(
                shard ->
                    new ShardConnections(
                        shard, memory, answerMemory, responses, new Strangers(strangersBytes)))
            .toList();
    admission = new Admission(ConnectionQuotas.of(processLimits), connections);
  }

  /** Returns the text to log about a connection's failure or end; see {@link PeerLogLimit}. */
  Optional<String> loggable(Channel channel, String reason) {
    return logLimit.admit(channel.remoteAddress(), reason, acceptingShard().clock().monotonicNs());
  }

  /** Applies other quotas from now on. The role of a listener that is open must not change. */
  public void limitConnections(ConnectionQuotas quotas) {
    acceptingShard().execute(() -> admission.update(quotas));
  }

  /**
   * This transport with TLS below its connections. Settings and files that change are read again.
   *
   * @throws io.barnabas.security.tls.InvalidTlsException if a key or certificate can't be read
   */
  @Override
  public TlsTransport withTls(Supplier<TlsSettings> settings) {
    TlsContext context = new TlsContext(settings);
    Runnable refresh =
        () -> Thread.ofVirtual().name("certificates").start(() -> Defects.guard(context::refresh));
    Tasks tasks = new Tasks(acceptingShard());
    acceptingShard()
        .execute(() -> tasks.every("TLS reload", REFRESH_CERTIFICATES_EVERY_MS, refresh));
    return new TlsTransport(this, context);
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return listen(address, acceptor, SocketLayer.PLAIN);
  }

  CompletionStage<Listening> listen(
      InetSocketAddress address, ConnectionAcceptor acceptor, SocketLayer layer) {
    CompletableFuture<Listening> opened = new CompletableFuture<>();
    if (address.isUnresolved()) {
      opened.completeExceptionally(new BindException(address + ": the host is unknown"));
    } else {
      Listener listener =
          new Listener(SocketIo.best().newServerChannel(), this, acceptor, layer, address);
      acceptingShard().execute(() -> open(listener, address, opened));
    }
    return opened;
  }

  private void open(
      Listener listener, InetSocketAddress address, CompletableFuture<Listening> opened) {
    ServerChannel channel = listener.channel();
    configure(channel);
    channel.pipeline().addLast(listener);
    whenDone(
        acceptingShard().loop().register(channel),
        registered -> {
          if (registered.isSuccess()) {
            whenDone(channel.bind(address), bound -> onBound(bound, address, listener, opened));
          } else {
            opened.completeExceptionally(registered.cause());
          }
        });
  }

  private void configure(ServerChannel channel) {
    channel.config().setOption(ChannelOption.SO_REUSEADDR, true);
    channel.config().setOption(ChannelOption.SO_BACKLOG, options.backlog());
    if (options.receiveBufferBytes() >= 0) {
      // Has to be known before a connection is made: it decides on the window scale.
      channel.config().setOption(ChannelOption.SO_RCVBUF, options.receiveBufferBytes());
    }
  }

  private void onBound(
      Future<? super Void> bound,
      InetSocketAddress address,
      Listener listener,
      CompletableFuture<Listening> opened) {
    if (bound.isSuccess()) {
      admission.add(listener);
      opened.complete(listener);
    } else {
      Stages.watch(listener.close());
      BindException failure =
          new BindException(explain(address, String.valueOf(bound.cause().getMessage())));
      failure.initCause(bound.cause());
      opened.completeExceptionally(failure);
    }
  }

  private static String explain(InetSocketAddress address, String error) {
    String reason = error.replaceFirst("^bind\\(\\.\\.\\) failed[^:]*: ", "");
    String remedy =
        switch (reason) {
          case "Address already in use" ->
              "Stop the process that has this port, which may be another broker, or choose another port in listeners";
          case "Cannot assign requested address" ->
              "The setting listeners needs an address of this machine. An external address belongs in advertised.listeners";
          case "Permission denied" -> "Choose a port above 1023 in listeners";
          default -> "Check the setting listeners";
        };
    return "can't listen at %s:%d: %s. %s"
        .formatted(address.getHostString(), address.getPort(), reason, remedy);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Answers have no part in the limits of requests: what a follower reads must never wait for
   * what producers hold, who may be waiting for that follower.
   */
  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    return connect(shard, address, handler, SocketLayer.PLAIN);
  }

  OutboundConnection connect(
      Shard shard,
      InetSocketAddress address,
      OutboundConnection.AnswerHandler handler,
      SocketLayer layer) {
    ShardConnections siblings = connections.get(shard.index());
    if (address.isUnresolved()) {
      var named =
          new NamedConnection(
              siblings.shard(),
              address,
              hosts,
              handler,
              it -> unopened(siblings, address, it, layer));
      named.open();
      return named;
    }
    NettyOutboundConnection connection = unopened(siblings, address, handler, layer);
    connection.open(address, () -> {});
    return connection;
  }

  NettyOutboundConnection unopened(
      ShardConnections siblings,
      InetSocketAddress address,
      OutboundConnection.AnswerHandler handler,
      SocketLayer layer) {
    Channel channel = SocketIo.best().newChannel();
    NettyOutboundConnection connection =
        new NettyOutboundConnection(this, channel, siblings, handler);
    channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
    channel.config().setAllocator(allocator);
    layer.connect(channel, address, connection.reader(), connection);
    return connection;
  }

  @Override
  public void lookUpAhead(InetSocketAddress address) {
    Stages.watch(hosts.current(address.getHostString()));
  }

  /** Memory that unanswered requests of all connections hold now. */
  public long requestMemoryBytes() {
    long creditBytes = connections.stream().mapToLong(it -> it.memory().creditBytes()).sum();
    return Math.max(0, memory.usedBytes() - creditBytes);
  }

  /** Memory of the responses that wait for their clients to read them. */
  public long responseMemoryBytes() {
    return responses.usedBytes();
  }

  NettyShard acceptingShard() {
    return connections.getFirst().shard();
  }

  ConnectionLimits limits() {
    return limits;
  }

  SocketOptions options() {
    return options;
  }

  ByteBufAllocator allocator() {
    return allocator;
  }

  List<ShardConnections> connections() {
    return connections;
  }

  /** The used fraction of the limit on connections. On the first shard. */
  public double connectionUsage() {
    return admission.usage();
  }

  Admission admission() {
    return admission;
  }

  /** Any thread. */
  void onConnectionClosed(ConnectionSlot slot) {
    if (!acceptingShard().loop().isShuttingDown()) {
      acceptingShard().execute(() -> admission.leave(slot));
    }
  }
}
