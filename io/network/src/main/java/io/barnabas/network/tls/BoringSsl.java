package io.barnabas.network.tls;

import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The faster TLS engine, used for listeners where it behaves like the JDK's. It can't restrict TLS
 * 1.3 cipher suites, has no DHE, ignores the JDK's security policy, and supports fewer key types.
 * It is never used where the peer presents a certificate, whose key type is not known in advance.
 */
final class BoringSsl {
  private static final Set<String> PROTOCOLS = Set.of("TLSv1.2", "TLSv1.3");
  private static final List<String> FIXED_SUITES =
      List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
  private static final List<String> JDK_POLICIES =
      List.of("java.security.properties", "jdk.tls.namedGroups", "jdk.tls.server.SignatureSchemes");
  private static final int MIN_RSA_BITS = 2048;

  private BoringSsl() {}

  /**
   * Returns a server context that offers no more protocols or cipher suites than the JDK's would,
   * or empty if the JDK's engine must be used.
   */
  static Optional<SslContext> serverLike(JdkTls jdk) {
    SSLEngine model = jdk.newServerEngine();
    List<String> suites = List.of(model.getEnabledCipherSuites());
    if (!honours(jdk.settings())
        || !hasCommonKey(jdk)
        || !PROTOCOLS.containsAll(List.of(model.getEnabledProtocols()))
        || !suites.containsAll(FIXED_SUITES)
        || !OpenSsl.isAvailable()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          SslContextBuilder.forServer(jdk.keys())
              .sslProvider(SslProvider.OPENSSL)
              .trustManager(jdk.trusted())
              .protocols(model.getEnabledProtocols())
              .ciphers(suites.stream().filter(OpenSsl::isCipherSuiteAvailable).toList())
              .build());
    } catch (SSLException e) {
      throw new InvalidTlsException("TLS can't be set up", e);
    }
  }

  private static boolean honours(TlsSettings settings) {
    return settings.cipherSuites().isEmpty()
        && settings.clientAuth() == TlsSettings.ClientCertificate.NONE
        && settings.algorithms().provider() == null
        && settings.algorithms().secureRandom() == null
        && JDK_POLICIES.stream().allMatch(name -> System.getProperty(name) == null);
  }

  private static boolean hasCommonKey(JdkTls jdk) {
    return jdk.certificates().size() == 1
        && switch (jdk.certificates().getFirst().getPublicKey()) {
          case RSAPublicKey key ->
              key.getAlgorithm().equals("RSA") && key.getModulus().bitLength() >= MIN_RSA_BITS;
          case PublicKey key -> key.getAlgorithm().equals("EC");
        };
  }
}
