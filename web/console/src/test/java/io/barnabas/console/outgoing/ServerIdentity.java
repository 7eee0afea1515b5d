package io.barnabas.console.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for 127.0.0.1, with a TLS context that both presents and trusts it. */
public record ServerIdentity(SSLContext context, String fingerprint) {
  public static ServerIdentity selfSigned(Path folder) throws Exception {
    Path file = folder.resolve("server.p12");
    String options = "-genkeypair -keyalg EC -dname CN=r -ext san=ip:127.0.0.1 -storepass secret";
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.addFirst(System.getProperty("java.home") + "/bin/keytool");
    command.addAll(List.of("-keystore", file.toString()));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    byte[] certificate = store.getCertificate("mykey").getEncoded();
    return new ServerIdentity(
        context,
        HexFormat.ofDelimiter(":")
            .withUpperCase()
            .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate)));
  }
}
