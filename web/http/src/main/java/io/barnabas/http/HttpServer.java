package io.barnabas.http;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.network.GuardedLoop;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.network.tls.TlsDetector;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves HTTP/1.1 on one port. It binds the port on construction, and accepts connections once
 * started. Each server has its own event loop, so load on one port does not delay another.
 */
public final class HttpServer implements AutoCloseable {
  private static final Duration CERTIFICATE_CHECK = Duration.ofSeconds(5);
  private static final int BACKLOG = 4096;

  private final ServerSocketChannel socket;
  private final InetSocketAddress address;
  private final Optional<Tls> tls;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("http-", 0).factory());
  private volatile @Nullable EventLoopGroup loop;
  private volatile Optional<BlockingTask> reloads = Optional.empty();

  /** Responds to requests, each on a virtual thread. */
  public interface Handler {
    /**
     * Sends one response.
     *
     * @throws IOException to drop the connection
     */
    void handle(Exchange exchange) throws IOException;
  }

  /**
   * A server's TLS settings. Changed key and certificate files are reloaded.
   *
   * @param asksForCertificates whether {@code ssl.client.auth} applies
   * @param isOptional whether the port serves plain HTTP too
   */
  public record Tls(TlsContext context, boolean asksForCertificates, boolean isOptional) {
    public Tls(TlsContext context, boolean asksForCertificates) {
      this(context, asksForCertificates, false);
    }

    ChannelHandler handler(ByteBufAllocator allocator) {
      return !isOptional
          ? accept(allocator)
          : new TlsDetector(
              (detector, isTls) -> {
                if (isTls) {
                  detector.pipeline().addAfter(detector.name(), null, accept(allocator));
                }
              });
    }

    private SslHandler accept(ByteBufAllocator allocator) {
      SslHandler handler = context.accept(allocator);
      if (!asksForCertificates) {
        handler.engine().setNeedClientAuth(false);
      }
      return handler;
    }
  }

  /** What the connections of a server share. */
  record Service(
      Handler handler, Site site, ServerLimits limits, ConnectionTable table, Executor threads) {}

  /**
   * Binds the address.
   *
   * @throws IOException if binding fails
   */
  public HttpServer(InetSocketAddress wanted, Optional<Tls> tls) throws IOException {
    this.tls = tls;
    socket = ServerSocketChannel.open();
    try {
      socket.bind(wanted, BACKLOG);
      address = new InetSocketAddress(wanted.getAddress(), socket.socket().getLocalPort());
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Binds an address that the node must not run without.
   *
   * @param source what asks for the address, such as {@code metrics.port}
   * @throws InvalidConfigException if binding fails
   */
  public static HttpServer bind(String source, String host, int port, Optional<Tls> tls) {
    try {
      return new HttpServer(new InetSocketAddress(InetAddress.getByName(host), port), tls);
    } catch (IOException e) {
      throw new InvalidConfigException(explain(source, host, port, e), e);
    }
  }

  /** Says why an address can't be bound, and what to do. The parameters are {@link #bind}'s. */
  public static String explain(String source, String host, int port, IOException failure) {
    String reason = String.valueOf(failure.getMessage());
    String remedy = "Check that the host is an address of this machine";
    if (reason.startsWith("Address already in use")) {
      remedy = "Stop the process that has this port, or choose another port";
    } else if (reason.startsWith("Permission denied")) {
      remedy = "Choose a port above 1023";
    }
    return "%s: %s:%d is not available (%s). %s".formatted(source, host, port, reason, remedy);
  }

  /**
   * Starts serving requests.
   *
   * @param probes the paths that are served even at the connection limit; at most eight
   */
  public void start(Handler handler, Site site, ServerLimits limits, Set<String> probes) {
    Service service =
        new Service(handler, site, limits, new ConnectionTable(limits, site, probes), threads);
    EventLoopGroup group =
        new GuardedLoop(
            new DefaultThreadFactory(
                "http-" + address.getPort(), Thread.currentThread().isDaemon()),
            NioIoHandler.newFactory());
    loop = group;
    // Small chunks and no per-thread caches keep an idle server's memory use low.
    ByteBufAllocator allocator = new PooledByteBufAllocator(true, 1, 1, 8192, 4, 0, 0, false);
    new ServerBootstrap()
        .group(group)
        .channelFactory(() -> new NioServerSocketChannel(socket))
        .childOption(ChannelOption.ALLOCATOR, allocator)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(
            ChannelOption.RECVBUF_ALLOCATOR,
            new AdaptiveRecvByteBufAllocator(512, 2048, RequestBody.AHEAD_BYTES))
        .childHandler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                tls.ifPresent(it -> channel.pipeline().addLast(it.handler(allocator)));
                new Connection(channel, service).open();
              }
            })
        .register()
        .syncUninterruptibly();
    long checkMs = CERTIFICATE_CHECK.toMillis();
    reloads =
        tls.map(
            it ->
                new BlockingTask(
                    Thread.ofVirtual(),
                    "HTTPS certificate reload",
                    checkMs,
                    checkMs,
                    it.context()::refresh));
  }

  public boolean isServing() {
    EventLoopGroup group = loop;
    return group != null && !group.isShuttingDown() && socket.isOpen();
  }

  /** The address that the server listens on. */
  public InetAddress host() {
    return address.getAddress();
  }

  /** The server's URL, as a user would type it. */
  public String url() {
    boolean isLocal = host().isAnyLocalAddress() || host().isLoopbackAddress();
    return (tls.isPresent() ? "https://" : "http://")
        + (isLocal ? "localhost" : address.getHostString())
        + ":"
        + address.getPort();
  }

  @Override
  public void close() {
    reloads.ifPresent(BlockingTask::close);
    EventLoopGroup group = loop;
    if (group != null) {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
    threads.shutdownNow();
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
