package io.barnabas.objectstore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A self-signed certificate for 127.0.0.1 and its key, made once for each build folder. */
record PrivateCa(KeyStore store) {
  static final Path PKCS12 = Path.of("target/private-ca.p12");
  static final String PASSWORD = "password";

  static PrivateCa load() throws IOException, GeneralSecurityException {
    if (!Files.exists(PKCS12)) {
      Loopback.run(
          "'%s/bin/keytool' -genkeypair -keyalg RSA -keysize 2048 -validity 9999 -alias ca -dname CN=test -ext san=ip:127.0.0.1 -keystore %s -storepass %s"
              .formatted(System.getProperty("java.home"), PKCS12, PASSWORD));
    }
    return new PrivateCa(KeyStore.getInstance(PKCS12.toFile(), PASSWORD.toCharArray()));
  }

  SSLContext serverContext() throws GeneralSecurityException {
    var keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  String certificatePem() throws GeneralSecurityException {
    return pem("CERTIFICATE", store.getCertificate("ca").getEncoded());
  }

  String keyPem() throws GeneralSecurityException {
    return pem("PRIVATE KEY", store.getKey("ca", PASSWORD.toCharArray()).getEncoded());
  }

  private static String pem(String kind, byte[] bytes) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(kind, Base64.getEncoder().encodeToString(bytes), kind);
  }
}
