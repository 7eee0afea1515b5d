package io.barnabas.security.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's TLS context for one set of {@code ssl.*} settings, with the key and trust stores loaded
 * and validated. Thread-safe.
 */
public final class JdkTls {
  private final TlsSettings settings;
  private final KeyManagerFactory keys;
  private final TrustManagerFactory trusted;
  private final List<List<X509Certificate>> chains;
  private final SSLContext context;
  private final List<String> protocols;
  private final List<String> cipherSuites;

  private JdkTls(TlsSettings settings) throws GeneralSecurityException {
    this.settings = settings;
    TlsSettings.Algorithms names = settings.algorithms();
    KeyStore own = settings.keys().isSet() ? settings.keys().readKeys() : null;
    chains = own == null ? List.of() : KeyPairs.verifiedChains(own, settings.keys());
    keys = named("ssl.keymanager.algorithm", names.keyManager(), KeyManagerFactory::getInstance);
    keys.init(own, settings.keys().keyProtection());
    trusted =
        named("ssl.trustmanager.algorithm", names.trustManager(), TrustManagerFactory::getInstance);
    trusted.init(settings.trusted().isSet() ? settings.trusted().readTrusted() : (KeyStore) null);
    context = newContext(names);
    context.init(
        keys.getKeyManagers(),
        ExplainingTrustManager.around(trusted.getTrustManagers()),
        random(names.secureRandom()));
    // By default, a server engine enables everything that jdk.tls.disabledAlgorithms permits.
    SSLEngine server = context.createSSLEngine();
    server.setUseClientMode(false);
    protocols = usable("ssl.enabled.protocols", settings.protocols(), server.getEnabledProtocols());
    cipherSuites =
        usable("ssl.cipher.suites", settings.cipherSuites(), server.getSupportedCipherSuites());
  }

  /**
   * Loads the key and trust stores that the settings name. Blocks.
   *
   * @throws InvalidTlsException if a store or a setting can't be used
   */
  public static JdkTls load(TlsSettings settings) {
    try {
      return new JdkTls(settings);
    } catch (UnrecoverableKeyException e) {
      boolean hasNone = settings.keys().password() == null && settings.keys().keyPassword() == null;
      String what = hasNone ? "Set ssl.keystore.password for" : "ssl.key.password does not open";
      throw new InvalidTlsException(what + " the key in " + settings.keys(), e);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new InvalidTlsException("TLS can't be set up", e);
    }
  }

  @FunctionalInterface
  private interface Lookup<T> {
    T find(String name) throws GeneralSecurityException;
  }

  private static <T> T named(String setting, String value, Lookup<T> lookup) {
    try {
      return lookup.find(value);
    } catch (GeneralSecurityException e) {
      throw new InvalidTlsException("Invalid value " + value + " for configuration " + setting, e);
    }
  }

  private static SSLContext newContext(TlsSettings.Algorithms names) {
    String provider = names.provider();
    return provider == null
        ? named("ssl.protocol", names.protocol(), SSLContext::getInstance)
        : named("ssl.provider", provider, name -> SSLContext.getInstance(names.protocol(), name));
  }

  private static @Nullable SecureRandom random(@Nullable String name) {
    return name == null
        ? null
        : named("ssl.secure.random.implementation", name, SecureRandom::getInstance);
  }

  private static List<String> usable(String setting, List<String> wanted, String[] available) {
    List<String> usable = wanted.stream().filter(List.of(available)::contains).toList();
    if (usable.isEmpty() && !wanted.isEmpty()) {
      throw new InvalidTlsException(
          "Invalid value %s for configuration %s: each is unknown, or disabled as insecure"
              .formatted(String.join(",", wanted), setting));
    }
    return usable;
  }

  /**
   * Creates a client engine. Unless host name verification is disabled, the server's certificate
   * must match {@code host}.
   */
  public SSLEngine newEngine(String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = restrict(engine.getSSLParameters());
    parameters.setEndpointIdentificationAlgorithm(settings.checksHost() ? "HTTPS" : null);
    engine.setSSLParameters(parameters);
    return engine;
  }

  public SSLEngine newServerEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setSSLParameters(restrict(engine.getSSLParameters()));
    switch (settings.clientAuth()) {
      case NONE -> {}
      case REQUESTED -> engine.setWantClientAuth(true);
      case REQUIRED -> engine.setNeedClientAuth(true);
    }
    return engine;
  }

  public SSLParameters restrict(SSLParameters parameters) {
    if (!protocols.isEmpty()) {
      parameters.setProtocols(protocols.toArray(String[]::new));
    }
    if (!cipherSuites.isEmpty()) {
      parameters.setCipherSuites(cipherSuites.toArray(String[]::new));
    }
    return parameters;
  }

  /** A socket factory for HTTPS that uses these key and trust stores. */
  public SSLSocketFactory socketFactory() {
    return context.getSocketFactory();
  }

  /** The trust manager, for HTTP clients that create their own sockets. */
  public X509TrustManager trustManager() {
    return (X509TrustManager) trusted.getTrustManagers()[0];
  }

  /** The configured protocols and cipher suites that are unknown or disabled. */
  public List<String> leftOut() {
    return Stream.concat(settings.protocols().stream(), settings.cipherSuites().stream())
        .filter(name -> !protocols.contains(name) && !cipherSuites.contains(name))
        .toList();
  }

  /** The certificate of each private key. */
  public List<X509Certificate> certificates() {
    return chains.stream().map(List::getFirst).toList();
  }

  /**
   * The chain of each private key, and the CA that signed it if the trust store has that. Of a CA
   * that is there twice, the later certificate counts.
   */
  public List<List<X509Certificate>> certificationPaths() {
    return chains.stream()
        .map(chain -> Stream.concat(chain.stream(), issuerOf(chain.getLast()).stream()).toList())
        .toList();
  }

  private Optional<X509Certificate> issuerOf(X509Certificate certificate) {
    return Stream.of(trustManager().getAcceptedIssuers())
        .filter(it -> it.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }

  /** Whether the trust store accepts one of the other side's certificates. */
  public boolean trusts(JdkTls other) {
    return other.chains.stream().anyMatch(this::trustsChain);
  }

  private boolean trustsChain(List<X509Certificate> chain) {
    X509TrustManager trust = trustManager();
    if (trust.getAcceptedIssuers().length == 0) {
      return false;
    }
    try {
      trust.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException untrusted) {
      return false;
    }
  }

  public TlsSettings settings() {
    return settings;
  }

  public KeyManagerFactory keys() {
    return keys;
  }

  public TrustManagerFactory trusted() {
    return trusted;
  }
}
