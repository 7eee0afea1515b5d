package io.barnabas.network.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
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
  private volatile @Nullable SSLContext jdk;

  /**
   * What the files gave.
   *
   * @param settings by which they were read
   * @param server null where there is no certificate to show to clients
   * @param stamps the files as they were before they were read
   */
  private record Loaded(
      TlsSettings settings, SslContext client, @Nullable SslContext server, List<Object> stamps) {}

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
    return loaded.server() != null;
  }

  /** The server's end of a new connection. */
  public SslHandler accept(ByteBufAllocator allocator) {
    return limited(Objects.requireNonNull(loaded.server()).newHandler(allocator));
  }

  /** The client's end of a new connection to an address, whose name the certificate must have. */
  public SslHandler connect(ByteBufAllocator allocator, InetSocketAddress address) {
    return limited(
        loaded.client().newHandler(allocator, address.getHostString(), address.getPort()));
  }

  /** The same certificate for a server of the JDK. It follows {@link #refresh} too. Blocks. */
  public SSLContext forJdkServer() {
    try {
      SSLContext made = SSLContext.getInstance("TLS");
      jdk = made;
      renewJdk();
      return made;
    } catch (GeneralSecurityException e) {
      throw new InvalidTlsException("TLS can't be set up", e);
    }
  }

  private void renewJdk() {
    SSLContext context = jdk;
    try {
      if (context != null) {
        context.init(keys(loaded.settings()).getKeyManagers(), null, null);
      }
    } catch (GeneralSecurityException e) {
      throw new InvalidTlsException("TLS can't be set up", e);
    }
  }

  private static SslHandler limited(SslHandler handler) {
    handler.setHandshakeTimeoutMillis(HANDSHAKE_WITHIN_MS);
    return handler;
  }

  /**
   * Reads the files again if they or the settings are others than before. Connections that are open
   * keep what they have. Blocks.
   */
  public void refresh() {
    TlsSettings current = settings.get();
    if (!current.equals(loaded.settings()) || !stamps(current).equals(loaded.stamps())) {
      try {
        loaded = load(current);
        renewJdk();
        LOG.info("TLS uses the new content of {} from now on", files(current).toList());
      } catch (InvalidTlsException e) {
        // A file may be half written: it is looked at again, and what was read before stays.
        LOG.warn("TLS stays with the certificates it has: {}", e.getMessage());
      }
    }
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
      } catch (IOException e) {
        stamps.add("missing");
      }
    }
    return stamps;
  }

  private static Loaded load(TlsSettings settings) {
    List<Object> stamps = stamps(settings);
    try {
      KeyManagerFactory keys = settings.keys().isSet() ? keys(settings) : null;
      SslContext server = keys == null ? null : build(settings, server(settings, keys));
      return new Loaded(settings, build(settings, client(settings, keys)), server, stamps);
    } catch (GeneralSecurityException | SSLException | IllegalArgumentException e) {
      throw new InvalidTlsException("TLS can't be set up", e);
    }
  }

  private static SslContext build(TlsSettings settings, SslContextBuilder builder)
      throws GeneralSecurityException, SSLException {
    builder
        .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
        .trustManager(trusted(settings))
        .protocols(settings.protocols());
    if (!settings.cipherSuites().isEmpty()) {
      builder.ciphers(settings.cipherSuites());
    }
    return builder.build();
  }

  private static SslContextBuilder server(TlsSettings settings, KeyManagerFactory keys) {
    return SslContextBuilder.forServer(keys)
        .clientAuth(
            switch (settings.clientAuth()) {
              case NONE -> ClientAuth.NONE;
              case REQUESTED -> ClientAuth.OPTIONAL;
              case REQUIRED -> ClientAuth.REQUIRE;
            });
  }

  private static SslContextBuilder client(TlsSettings settings, @Nullable KeyManagerFactory keys) {
    return SslContextBuilder.forClient()
        .keyManager(keys)
        .endpointIdentificationAlgorithm(settings.checksHost() ? "HTTPS" : "");
  }

  static KeyManagerFactory keys(TlsSettings settings) throws GeneralSecurityException {
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(settings.keys().readKeys(), settings.keys().keyProtection());
    return factory;
  }

  /** Where nothing is set, those that the JDK trusts. */
  static TrustManagerFactory trusted(TlsSettings settings) throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(settings.trusted().isSet() ? settings.trusted().readTrusted() : (KeyStore) null);
    return factory;
  }
}
