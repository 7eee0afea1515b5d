package io.barnabas.http;

import io.barnabas.environment.real.BlockingTask;
import io.barnabas.network.GuardedLoop;
import io.barnabas.network.tls.TlsContext;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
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
 * Serves HTTP/1.1 on one port. It takes the port when it is made, and accepts connections once it
 * is started. It has an event loop of its own, so the load of one port delays no other.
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
   * How a server encrypts. It follows changes of the files.
   *
   * @param asksForCertificates whether {@code ssl.client.auth} applies
   */
  public record Tls(TlsContext context, boolean asksForCertificates) {
    SslHandler accept(ByteBufAllocator allocator) {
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
   * Takes the address.
   *
   * @throws IOException if it can't be had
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
   * Begins to respond.
   *
   * @param probes the paths that get through when all connections are taken; at most eight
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
    // Small chunks, and no cache for each thread: an idle server holds next to nothing.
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
                tls.ifPresent(it -> channel.pipeline().addLast(it.accept(allocator)));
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

  /** The address that it listens on. */
  public InetAddress host() {
    return address.getAddress();
  }

  /** Its address, as a person would type it. */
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
