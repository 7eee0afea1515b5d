package io.barnabas.client.network;

import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.real.SelectorShard;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsCapableTransport;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Opens a client's connections on the JDK's sockets. */
final class SocketTransport implements TlsCapableTransport {
  private static final int TRANSFER_BYTES = 256 << 10;
  private static final long RELOAD_TLS_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

  private final SelectorShard home;
  private final ByteBuffer transfer;
  private final @Nullable Engines engines;
  private final int maxResponseBytes;

  SocketTransport(SelectorShard home, int maxResponseBytes) {
    this(home, ByteBuffer.allocateDirect(TRANSFER_BYTES), null, maxResponseBytes);
  }

  private SocketTransport(
      SelectorShard home, ByteBuffer transfer, @Nullable Engines engines, int maxResponseBytes) {
    this.maxResponseBytes = maxResponseBytes;
    this.home = home;
    this.transfer = transfer;
    this.engines = engines;
  }

  @Override
  public Transport withTls(Supplier<TlsSettings> settings) {
    return new SocketTransport(home, transfer, new Engines(settings), maxResponseBytes);
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return CompletableFuture.failedStage(new BindException("a client accepts no connections"));
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    SocketConnection connection = new SocketConnection(home, transfer, handler, maxResponseBytes);
    Thread.ofPlatform()
        .daemon()
        .name("barnabas-connect")
        .start(
            () -> {
              try {
                home.execute(prepare(connection, address));
              } catch (RejectedExecutionException e) {
                // The client was closed meanwhile, and no socket is open yet.
              }
            });
    return connection;
  }

  /**
   * Does the blocking DNS lookup and key loading, and returns the next step to run on the shard.
   */
  private Runnable prepare(SocketConnection connection, InetSocketAddress address) {
    try {
      InetAddress[] hosts =
          address.isUnresolved()
              ? InetAddress.getAllByName(address.getHostString())
              : new InetAddress[] {address.getAddress()};
      List<InetSocketAddress> resolved =
          Arrays.stream(hosts).map(host -> new InetSocketAddress(host, address.getPort())).toList();
      TlsCodec tls = engines == null ? null : new TlsCodec(engines.next(address));
      return () -> connection.open(resolved, tls);
    } catch (IOException e) {
      return () -> connection.fail(e);
    } catch (RuntimeException e) {
      return () -> connection.fail(new IOException(e.getMessage(), e));
    }
  }

  /**
   * Creates TLS engines, reloading the certificate files so that new connections use the current
   * ones.
   */
  private static final class Engines {
    private final Supplier<TlsSettings> settings;
    private JdkTls loaded;
    private long loadedNs = System.nanoTime();

    Engines(Supplier<TlsSettings> settings) {
      this.settings = settings;
      this.loaded = JdkTls.load(settings.get());
    }

    synchronized SSLEngine next(InetSocketAddress address) {
      if (System.nanoTime() - loadedNs > RELOAD_TLS_AFTER_NS) {
        loadedNs = System.nanoTime();
        try {
          loaded = JdkTls.load(settings.get());
        } catch (InvalidTlsException e) {
          LoggerFactory.getLogger(SocketTransport.class)
              .warn("Keeping the loaded TLS certificates: {}", e.getMessage());
        }
      }
      return loaded.newEngine(address.getHostString(), address.getPort());
    }
  }
}
