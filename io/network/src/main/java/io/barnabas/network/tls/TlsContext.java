package io.barnabas.network.tls;

import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the TLS ends of connections, with the keys and certificates that are in the files now. Any
 * thread.
 */
public final class TlsContext {
  private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);

  /** Clients that all come back at once after a restart have to wait for each other. */
  private static final long HANDSHAKE_WITHIN_MS = 30_000;

  private final Supplier<TlsSettings> settings;
  private volatile Loaded loaded;
  private volatile boolean connects;
  private String lastRefusal = "";

  /**
   * What the files gave.
   *
   * @param faster empty where the JDK serves
   * @param stamps the files as they were before they were read
   */
  private record Loaded(JdkTls tls, Optional<SslContext> faster, List<Object> stamps) {}

  /**
   * Reads what the settings name.
   *
   * @throws InvalidTlsException if a key or certificate can't be read
   */
  public TlsContext(Supplier<TlsSettings> settings) {
    this.settings = settings;
    this.loaded = load(settings.get());
  }

  /** Whether there is a certificate, without which there can be no listener. */
  public boolean canListen() {
    return !loaded.tls().certificates().isEmpty();
  }

  /** As {@link JdkTls#certificationPaths}, of the stores in use. */
  public List<List<X509Certificate>> certificationPaths() {
    return loaded.tls().certificationPaths();
  }

  /** The server's end of a new connection. */
  public SslHandler accept(ByteBufAllocator allocator) {
    Loaded now = loaded;
    return limited(
        now.faster()
            .map(server -> server.newHandler(allocator))
            .orElseGet(() -> new SslHandler(now.tls().newServerEngine())));
  }

  /** The client's end of a new connection to an address, whose name the certificate must have. */
  public SslHandler connect(ByteBufAllocator allocator, InetSocketAddress address) {
    connects = true;
    return limited(
        new SslHandler(loaded.tls().newEngine(address.getHostString(), address.getPort())));
  }

  private static SslHandler limited(SslHandler handler) {
    handler.setHandshakeTimeoutMillis(HANDSHAKE_WITHIN_MS);
    return handler;
  }

  /**
   * Reads the files again if they or the settings are others than before. Connections that are open
   * keep what they have. Blocks.
   */
  public synchronized void refresh() {
    try {
      TlsSettings current = settings.get();
      if (!current.equals(loaded.tls().settings()) || !stamps(current).equals(loaded.stamps())) {
        replaceWith(load(current));
        LOG.info("TLS uses the new content of {} from now on", files(current).toList());
      }
    } catch (InvalidTlsException e) {
      // A file may be half written: it is looked at again, and what was read before stays.
      if (!lastRefusal.equals(e.getMessage())) {
        LOG.warn("TLS reload failed, keeping the previous settings and stores: {}", e.getMessage());
      }
      lastRefusal = String.valueOf(e.getMessage());
    }
  }

  private void replaceWith(Loaded next) {
    new TlsChange(loaded.tls(), next.tls()).checkUsable();
    boolean isNewCertificate = !next.tls().certificates().equals(loaded.tls().certificates());
    if (connects
        && isNewCertificate
        && loaded.tls().trusts(loaded.tls())
        && !next.tls().trusts(next.tls())) {
      throw new InvalidTlsException(
          "The trust store does not accept the new certificate, so other nodes would not");
    }
    loaded = next;
    lastRefusal = "";
  }

  private static Stream<Path> files(TlsSettings settings) {
    return Stream.of(settings.keys().location(), settings.trusted().location())
        .filter(Objects::nonNull)
        .map(Path::of);
  }

  private static List<Object> stamps(TlsSettings settings) {
    List<Object> stamps = new ArrayList<>();
    for (Path file : files(settings).toList()) {
      try {
        stamps.add(Files.getLastModifiedTime(file));
        stamps.add(Files.size(file));
        stamps.add(String.valueOf(Files.getAttribute(file, "fileKey")));
      } catch (IOException e) {
        stamps.add("missing");
      }
    }
    return stamps;
  }

  private static Loaded load(TlsSettings settings) {
    List<Object> stamps = stamps(settings);
    JdkTls tls = JdkTls.load(settings);
    if (!tls.leftOut().isEmpty()) {
      LOG.warn(
          "Ignoring {} in ssl.enabled.protocols or ssl.cipher.suites: unknown, or disabled as insecure",
          tls.leftOut());
    }
    return new Loaded(tls, BoringSsl.serverLike(tls), stamps);
  }
}
