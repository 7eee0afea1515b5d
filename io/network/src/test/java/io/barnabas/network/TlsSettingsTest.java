package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.network.tls.TlsContext;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslEngine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses OpenSSL to generate keys and to check what a listener really offers. */
@Tag("slow")
class TlsSettingsTest {
  private static final String P256 = "ec -pkeyopt ec_paramgen_curve:P-256";

  @TempDir Path folder;

  private boolean openssl(String arguments) throws Exception {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" +"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.getOutputStream().close();
    return process.waitFor() == 0;
  }

  private void issue(String kind) throws Exception {
    assertThat(
            openssl("req -x509 -nodes -subj /CN=localhost -keyout key -out cert -newkey " + kind))
        .isTrue();
    store(read("key") + read("cert"));
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private void store(String pem) throws IOException {
    Files.writeString(folder.resolve("store"), pem);
  }

  private TlsSettings settings(String... lines) {
    Map<String, String> all = new HashMap<>();
    for (String kind : List.of("ssl.keystore.", "ssl.truststore.")) {
      all.put(kind + "type", "PEM");
      all.put(kind + "location", folder.resolve("store").toString());
    }
    Arrays.stream(lines).map(line -> line.split("=", 2)).forEach(it -> all.put(it[0], it[1]));
    return TlsSettings.from(all::get);
  }

  private TestNetwork listen(String... lines) {
    return TestNetwork.openTls(() -> settings(lines), _ -> TestNetwork.handler(TestNetwork::echo));
  }

  private boolean connects(TestNetwork network, String options) throws Exception {
    return openssl(
        "s_client -connect 127.0.0.1:" + network.listening().address().getPort() + " " + options);
  }

  @Test
  void onlyTheListedSuitesAndSoundProtocolsAreOffered() throws Exception {
    issue("rsa:2048");
    try (TestNetwork network = listen("ssl.cipher.suites=TLS_AES_256_GCM_SHA384")) {
      assertThat(connects(network, "-tls1_3 -ciphersuites TLS_AES_256_GCM_SHA384")).isTrue();
      assertThat(connects(network, "-tls1_3 -ciphersuites TLS_AES_128_GCM_SHA256")).isFalse();
      assertThat(connects(network, "-tls1_2")).isFalse();
    }
    try (TestNetwork network =
        listen(
            "ssl.cipher.suites=TLS_DHE_RSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, SSL_RSA_WITH_RC4_128_MD5")) {
      boolean jdkAllowsDhe =
          List.of(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites())
              .contains("TLS_DHE_RSA_WITH_AES_256_GCM_SHA384");
      assertThat(connects(network, "-cipher DHE-RSA-AES256-GCM-SHA384")).isEqualTo(jdkAllowsDhe);
      assertThat(connects(network, "-cipher ECDHE-RSA-AES128-GCM-SHA256")).isTrue();
      assertThat(connects(network, "-cipher ECDHE-RSA-AES256-GCM-SHA384")).isFalse();
      assertThat(connects(network, "-tls1_3")).isFalse();
    }
    try (TestNetwork network = listen("ssl.enabled.protocols=TLSv1.2,TLSv1.1,TLSv1")) {
      assertThat(connects(network, "-tls1_2")).isTrue();
      for (String refused :
          List.of(
              "-tls1 -cipher ALL:@SECLEVEL=0",
              "-tls1_1 -cipher ALL:@SECLEVEL=0",
              "-tls1_3",
              "-tls1_2 -cipher AES128-SHA")) {
        assertThat(connects(network, refused)).as(refused).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "rsa-pss", "ec -pkeyopt ec_paramgen_curve:P-521"})
  void everyKeyTypeServesOnBothSides(String kind) throws Exception {
    issue(kind);
    try (TestNetwork network = listen()) {
      assertThat(connects(network, "")).isTrue();
    }
    try (TestNetwork network = listen("ssl.client.auth=required")) {
      assertThat(connects(network, "-tls1_2 -cert cert -key key")).isTrue();
      assertThat(connects(network, "-tls1_2")).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", P256})
  void everyKeyFormIsRead(String kind) throws Exception {
    issue(kind);
    for (String form :
        List.of(
            "pkey -traditional",
            "pkcs8 -topk8 -passout pass:pw",
            "pkcs8 -topk8 -v1 PBE-SHA1-3DES -passout pass:pw")) {
      assertThat(openssl(form + " -in key -out other")).isTrue();
      store("\uFEFFBag Attributes\r\n" + (read("cert") + read("other")).replace("\n", " \r\n"));
      assertThat(new TlsContext(() -> settings("ssl.key.password=pw")).canListen())
          .as(form)
          .isTrue();
    }
    store(read("key") + read("cert") + read("cert").substring(0, 200));
    assertThatThrownBy(() -> JdkTls.load(settings())).hasMessageContaining("has no END line");
  }

  @Test
  void aCertificateWithTheWrongKeyIsNeverUsed() throws Exception {
    issue(P256);
    String oldKey = read("key");
    TlsContext context = new TlsContext(this::settings);
    SSLEngine before = context.accept(ByteBufAllocator.DEFAULT).engine();
    assertThat(before instanceof OpenSslEngine).isEqualTo(OpenSsl.isAvailable());
    issue("ed25519");
    store(oldKey + read("cert"));
    assertThatThrownBy(() -> JdkTls.load(settings()))
        .hasMessageContaining("does not match the certificate");
    context.refresh();
    try (TestNetwork network = TestNetwork.open(TestNetwork::echo)) {
      int port =
          new TlsTransport(network.transport(), context)
              .listen(
                  new InetSocketAddress("127.0.0.1", 0),
                  _ -> TestNetwork.handler(TestNetwork::echo))
              .toCompletableFuture()
              .join()
              .address()
              .getPort();
      assertThat(openssl("s_client -connect 127.0.0.1:" + port)).isTrue();
    }
  }

  @Test
  void theJdksAlgorithmsAreChosenByName() throws Exception {
    issue(P256);
    JdkTls client = JdkTls.load(settings("ssl.protocol=TLSv1.2"));
    try (TestNetwork network =
            listen(
                "ssl.provider=SunJSSE",
                "ssl.keymanager.algorithm=PKIX",
                "ssl.trustmanager.algorithm=SunX509",
                "ssl.secure.random.implementation=SHA1PRNG");
        SSLSocket socket =
            (SSLSocket)
                client
                    .socketFactory()
                    .createSocket("localhost", network.listening().address().getPort())) {
      assertThat(socket.getSession().getProtocol()).isEqualTo("TLSv1.2");
    }
    for (String name :
        List.of(
            "protocol",
            "provider",
            "keymanager.algorithm",
            "trustmanager.algorithm",
            "secure.random.implementation",
            "enabled.protocols",
            "cipher.suites",
            "client.auth",
            "engine.factory.class")) {
      assertThatThrownBy(() -> JdkTls.load(settings("ssl." + name + "=other")))
          .isInstanceOf(InvalidTlsException.class)
          .hasMessageContaining("ssl." + name);
    }
  }
}
