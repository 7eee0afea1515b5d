package io.barnabas.network;

import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.TlsSettings;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates for tests, and who trusts them. */
record TestAuthority(Authority authority) {
  private static final Duration DAY = Duration.ofDays(1);

  static TestAuthority create() throws GeneralSecurityException {
    return new TestAuthority(Authority.create("CN=Test", Instant.now().minus(DAY), DAY.plus(DAY)));
  }

  Identity issue(String name, String... hosts) throws GeneralSecurityException {
    return authority.issue(name, List.of(hosts), Instant.now().minus(DAY), DAY.plus(DAY));
  }

  /** Whose last day was yesterday. */
  Identity issueExpired(String name, String host) throws GeneralSecurityException {
    Instant past = Instant.now().minus(DAY.multipliedBy(2));
    return authority.issue(name, List.of(host), past, DAY);
  }

  /** Settings of somebody with this identity who trusts this authority. */
  TlsSettings settings(Identity own, Map<String, String> others) {
    Map<String, String> texts = new HashMap<>(others);
    texts.put("ssl.keystore.type", "PEM");
    texts.put("ssl.keystore.key", own.keyPem());
    texts.put("ssl.keystore.certificate.chain", own.certificatePem());
    texts.put("ssl.truststore.type", "PEM");
    texts.put("ssl.truststore.certificates", authority.identity().certificatePem());
    return TlsSettings.from(texts::get);
  }

  /** The JDK's own TLS, as another implementation. */
  SSLContext jdkClient(Identity own) throws Exception {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry("key", own.key(), new char[0], new Certificate[] {own.certificate()});
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("authority", authority.identity().certificate());
    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
    keyManagers.init(keys, new char[0]);
    TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
    trustManagers.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
    return context;
  }
}
