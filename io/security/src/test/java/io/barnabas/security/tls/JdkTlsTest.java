package io.barnabas.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdkTlsTest {
  private static final String BROKER =
      "ssl.keystore.location=@broker.p12;ssl.keystore.password=s3cret;";
  private static final String TRUST = "ssl.truststore.type=pem ;ssl.truststore.location=@ca.crt;";

  private static Openssl openssl;

  @BeforeAll
  static void issue(@TempDir Path folder) throws Exception {
    openssl = new Openssl(folder);
    openssl.issue("ca", Openssl.EC, null);
    openssl.issue("middle", Openssl.EC, "ca");
    openssl.issue("broker", Openssl.EC, "middle");
    openssl.issue("ann", Openssl.EC, "ca");
    openssl.issue("stranger", Openssl.EC, null);
    openssl.run(
        "pkcs12 -export -inkey broker.key -in broker.crt -certfile middle.crt -passout pass:s3cret -out broker.p12");
    openssl.run("x509 -in ca.crt -outform DER -out ca.der");
    Files.writeString(folder.resolve("ann.pem"), "\uFEFF" + openssl.text("ann.crt", "ann.key"));
    Files.writeString(folder.resolve("stranger.pem"), openssl.text("stranger.key", "stranger.crt"));
    Files.writeString(
        folder.resolve("reversed.pem"), openssl.text("broker.key", "middle.crt", "broker.crt"));
    Files.createFile(folder.resolve("empty"));
    KeyStore made =
        KeyStore.getInstance(folder.resolve("broker.p12").toFile(), "s3cret".toCharArray());
    KeyStore jks = KeyStore.getInstance("JKS");
    jks.load(null, null);
    jks.setKeyEntry(
        "broker",
        made.getKey("1", "s3cret".toCharArray()),
        "own".toCharArray(),
        made.getCertificateChain("1"));
    try (OutputStream out = Files.newOutputStream(folder.resolve("broker.jks"))) {
      jks.store(out, "s3cret".toCharArray());
    }
  }

  /** Loads semicolon-separated settings, in which {@code @} stands for the temporary folder. */
  private static JdkTls load(String text) throws IOException {
    Properties settings = new Properties();
    settings.load(new StringReader(text.replace(";", "\n").replace("@", openssl.path("") + "/")));
    return JdkTls.load(TlsSettings.from(settings::getProperty));
  }

  /** The server's session after a handshake in memory. */
  private static SSLSession connect(String client, String host, String server) throws IOException {
    SSLEngine[] ends = {load(client).newEngine(host, 1), load(server).newServerEngine()};
    ByteBuffer[] sent = {ByteBuffer.allocate(1 << 16), ByteBuffer.allocate(1 << 16)};
    ends[0].beginHandshake();
    ends[1].beginHandshake();
    for (int turn = 0; turn < 60; turn++) {
      SSLEngine end = ends[turn % 2];
      ByteBuffer received = sent[1 - turn % 2];
      end.unwrap(received.flip(), ByteBuffer.allocate(1 << 15));
      received.compact();
      Stream.generate(end::getDelegatedTask).takeWhile(Objects::nonNull).forEach(Runnable::run);
      end.wrap(ByteBuffer.allocate(0), sent[turn % 2]);
    }
    assertThat(ends[1].getSession().isValid()).isTrue();
    return ends[1].getSession();
  }

  @Test
  void aClientTrustsOnlyItsAuthorityAndTheHostThatItAskedFor() throws IOException {
    assertThat(connect(TRUST, "broker", BROKER).getProtocol()).isEqualTo("TLSv1.3");
    assertThatThrownBy(() -> connect(TRUST, "other", BROKER)).hasMessageContaining("other");
    assertThatThrownBy(() -> connect(TRUST.replace("ca.crt", "stranger.crt"), "broker", BROKER))
        .hasMessageContaining("which is not trusted");
  }

  @Test
  void onlyAnEmptyAlgorithmTurnsTheHostCheckOffAndTheAuthorityStillCounts() throws IOException {
    String unchecked = "ssl.endpoint.identification.algorithm=";
    assertThat(connect(TRUST + unchecked, "other", BROKER).isValid()).isTrue();
    assertThatThrownBy(() -> connect(TRUST + unchecked + "none", "other", BROKER))
        .isInstanceOf(SSLException.class);
    assertThatThrownBy(() -> connect(unchecked, "broker", BROKER)).isInstanceOf(SSLException.class);
  }

  @Test
  void aRequiredClientCertificateMustBeOfTheAuthority() throws IOException {
    String server = BROKER + TRUST + "ssl.client.auth=Required";
    String client = TRUST + "ssl.keystore.type=PEM;ssl.keystore.location=@";
    assertThat(connect(client + "ann.pem", "broker", server).getPeerPrincipal().getName())
        .isEqualTo("CN=ann");
    assertThatThrownBy(() -> connect(client + "stranger.pem", "broker", server))
        .isInstanceOf(SSLException.class);
    assertThatThrownBy(() -> connect(TRUST, "broker", server)).isInstanceOf(SSLException.class);
    assertThat(connect(TRUST, "broker", server.replace("Required", "requested")).isValid())
        .isTrue();
  }

  @Test
  void protocolsAndSuitesAreThoseOfTheSettings() throws IOException {
    String suite = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    String server = BROKER + "ssl.enabled.protocols=TLSv1.1, TLSv1.2;ssl.cipher.suites=" + suite;
    assertThat(connect(TRUST, "broker", server).getCipherSuite()).isEqualTo(suite);
    assertThat(load(server).leftOut()).containsExactly("TLSv1.1");
    assertThatThrownBy(() -> connect(TRUST + "ssl.enabled.protocols=TLSv1.3", "broker", server))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void aKeyInAJksStoreMayHaveItsOwnPassword() throws IOException {
    assertThat(
            connect(TRUST, "broker", BROKER.replace("p12", "jks") + "ssl.key.password=own")
                .isValid())
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ssl.keystore.location=@missing | no such file
          ssl.keystore.location=@empty | the file is empty
          ssl.keystore.location=@broker.p12;ssl.keystore.password=s3cret2 | password was incorrect
          ssl.keystore.location=@broker.p12 | ssl.keystore.password
          ssl.keystore.location=@broker.jks;ssl.keystore.password=s3cret | ssl.key.password
          ssl.keystore.location=@ann.pem | set its type to PEM
          ssl.truststore.location=@ca.crt;ssl.truststore.type=PKCS12 | set its type to PEM
          ssl.truststore.location=@ca.der;ssl.truststore.type=PEM | no certificate
          ssl.keystore.location=@broker.p12;ssl.keystore.type=P12 | P12 not found
          ssl.keystore.location=@ann.crt;ssl.keystore.type=PEM | no private key
          ssl.keystore.location=@reversed.pem;ssl.keystore.type=PEM | its own certificate first
          ssl.keystore.type=PEM;ssl.keystore.key=s3cret | ssl.keystore.certificate.chain
          ssl.keystore.type=PEM;ssl.keystore.certificate.chain=x | ssl.keystore.key
          ssl.keystore.location=@broker.p12;ssl.keystore.key=s3cret | not both
          ssl.truststore.location=@ca.crt;ssl.truststore.certificates=x | not both
          ssl.client.auth=true | required, requested or none
          ssl.enabled.protocols=SSLv3 | ssl.enabled.protocols
          ssl.cipher.suites=AES128-SHA | ssl.cipher.suites
          ssl.protocol=TLS1.2 | ssl.protocol
          ssl.provider=Other | ssl.provider
          """)
  void aMistakeIsNamedWithoutItsSecret(String settings, String reason) {
    assertThatThrownBy(() -> load(settings))
        .isInstanceOf(InvalidTlsException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("s3cret");
  }
}
