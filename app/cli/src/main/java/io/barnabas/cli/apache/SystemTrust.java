package io.barnabas.cli.apache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Adds the system's CAs to those that this JVM trusts, for downloads behind a private CA. A
 * manually installed JDK trusts only public CAs.
 *
 * <p>build/toolchain/fetch runs this class as a source file, so it must depend only on the JDK.
 */
final class SystemTrust {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

  private SystemTrust() {}

  /** Writes a trust store: {@code SystemTrust PEM_FILE STORE}. */
  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    try (OutputStream out = Files.newOutputStream(Path.of(arguments[1]))) {
      store(Path.of(arguments[0])).store(out, "changeit".toCharArray());
    }
  }

  static SSLContext context(Path pemFile) throws IOException, GeneralSecurityException {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store(pemFile));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore store(Path pemFile) throws IOException, GeneralSecurityException {
    // Unlike PKCS12, JKS can be read without its password, and the JVM is given none.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    TrustManagerFactory own = TrustManagerFactory.getInstance("PKIX");
    own.init((KeyStore) null);
    for (Certificate issuer : ((X509TrustManager) own.getTrustManagers()[0]).getAcceptedIssuers()) {
      store.setCertificateEntry("jdk-" + store.size(), issuer);
    }
    CertificateFactory parser = CertificateFactory.getInstance("X.509");
    Matcher found = PEM.matcher(Files.readString(pemFile, ISO_8859_1));
    for (int number = 1; found.find(); number++) {
      byte[] pem = found.group().getBytes(ISO_8859_1);
      try {
        store.setCertificateEntry(
            "system-" + number, parser.generateCertificate(new ByteArrayInputStream(pem)));
      } catch (CertificateException e) {
        System.err.printf("Skipping certificate %d of %s: %s%n", number, pemFile, e.getMessage());
      }
    }
    return store;
  }
}
