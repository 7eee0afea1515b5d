package io.barnabas.broker.security;

import io.barnabas.client.network.ClientSecurity;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.network.NettyTransport;
import io.barnabas.network.TlsTransport;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.protocol.login.LoginTransport;
import io.barnabas.protocol.mirror.LinkSettings;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a link's source with the link's TLS and SASL settings, never with the broker's own.
 * The settings are loaded off the shards, and reloaded periodically because their files may change.
 */
final class SourceTransport implements Transport {
  private static final long RELOAD_NS = TimeUnit.SECONDS.toNanos(10);
  private static final int MAX_TRUST_STORE_BYTES = 4 << 20;

  private final NettyTransport plain;
  private final MirrorLink link;
  private final Map<String, String> broker;
  private @Nullable CompletableFuture<Transport> loaded;
  private long loadedNs;

  /** {@code broker} holds the settings from the broker's properties file. */
  SourceTransport(NettyTransport plain, MirrorLink link, Map<String, String> broker) {
    this.plain = plain;
    this.link = link;
    this.broker = broker;
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return CompletableFuture.failedStage(
        new BindException("A mirror link's transport can't listen"));
  }

  @Override
  public OutboundConnection connect(Shard shard, InetSocketAddress address, AnswerHandler handler) {
    var connection = new Deferred(handler);
    Stages.watch(
        current(shard.clock().monotonicNs())
            .whenCompleteAsync(
                (transport, failure) -> {
                  if (failure == null) {
                    connection.open(() -> transport.connect(shard, address, handler));
                  } else {
                    connection.fail(Stages.causeOf(failure));
                  }
                },
                shard));
    return connection;
  }

  private synchronized CompletionStage<Transport> current(long nowNs) {
    if (loaded == null
        || loaded.isCompletedExceptionally()
        || (loaded.isDone() && nowNs - loadedNs > RELOAD_NS)) {
      loadedNs = nowNs;
      loaded =
          CompletableFuture.supplyAsync(
              this::load, Thread.ofVirtual().name("mirror-security")::start);
    }
    return loaded;
  }

  private Transport load() {
    ClientSecurity security;
    try {
      security = ClientSecurity.withPlugins(settings());
    } catch (IOException e) {
      throw new CompletionException(e);
    }
    // Avoid NettyTransport.withTls, which would keep watching the files after the link is deleted.
    Transport below =
        security
            .tls()
            .<Transport>map(it -> new TlsTransport(plain, new TlsContext(() -> it)))
            .orElse(plain);
    return security
        .credentials()
        .<Transport>map(it -> new LoginTransport(below, "mirror-" + link.name(), it))
        .orElse(below);
  }

  private Map<String, String> settings() throws IOException {
    // Validate again, because tools can write to ZooKeeper directly and bypass the controller. Only
    // a local file may name a plugin.
    link.checkSecurity();
    Map<String, String> settings = link.security();
    String trusted = settings.get("ssl.truststore.location");
    if (trusted != null
        && (!Files.isRegularFile(Path.of(trusted))
            || Files.size(Path.of(trusted)) > MAX_TRUST_STORE_BYTES)) {
      throw new IOException("This broker has no trust store at " + trusted);
    }
    String file = settings.get(LinkSettings.SECURITY_FILE);
    return file == null ? settings : read(file);
  }

  /**
   * The file must list the link's bootstrap servers, so that a link cannot send the file's
   * credentials to other hosts.
   */
  private Map<String, String> read(String file) throws IOException {
    String directory = broker.getOrDefault("mirror.config.dir", "");
    if (directory.isBlank()) {
      throw new IOException(
          LinkSettings.SECURITY_FILE + " needs mirror.config.dir in each broker's properties file");
    }
    Map<String, String> settings =
        new HashMap<>(UserProperties.read(Path.of(directory.strip(), file)));
    settings.replaceAll((_, value) -> value.strip());
    if (!servers(settings).containsAll(servers(link.stored()))) {
      throw new IOException(
          "bootstrap.servers in " + file + " must list all bootstrap servers of the mirror link");
    }
    for (String name : List.of("plugin.path", "plugin.timeout.ms")) {
      settings.computeIfAbsent(name, broker::get);
    }
    return ConfigProviders.resolve(settings);
  }

  private static List<String> servers(Map<String, String> settings) {
    return LinkSettings.split(settings.getOrDefault(LinkSettings.BOOTSTRAP_SERVERS, ""));
  }

  /** Buffers outgoing frames until the transport is loaded. */
  private static final class Deferred implements OutboundConnection {
    private final AnswerHandler handler;
    private final List<Outbound> unsent = new ArrayList<>();
    private @Nullable OutboundConnection open;
    private boolean isClosed;

    Deferred(AnswerHandler handler) {
      this.handler = handler;
    }

    void open(Supplier<OutboundConnection> opening) {
      if (!isClosed) {
        open = opening.get();
        unsent.forEach(open::send);
        unsent.clear();
      }
    }

    void fail(Throwable cause) {
      if (!isClosed) {
        close();
        handler.onClosed(
            new IOException("The mirror's security settings can't be used: " + cause.getMessage()));
      }
    }

    @Override
    public void send(Outbound frame) {
      if (open != null) {
        open.send(frame);
      } else if (!isClosed) {
        unsent.add(frame);
      }
    }

    @Override
    public void close() {
      isClosed = true;
      if (open != null) {
        open.close();
      }
    }
  }
}
