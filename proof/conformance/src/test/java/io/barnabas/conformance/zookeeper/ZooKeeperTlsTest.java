package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses a TLS server to observe how {@code zookeeper.ssl.*} affects the ZooKeeper client's
 * handshake.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ZooKeeperTlsTest {
  private static final String HOST = "localhost";
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path folder;
  private final Instant from = Instant.now().minusSeconds(60);
  private final Map<String, String> settings = new HashMap<>();
  private Authority ca;

  @BeforeEach
  void makeStores() throws Exception {
    ca = Authority.create("CN=CA", from, DAY);
    settings.put("zookeeper.ssl.client.enable", "true");
    settings.put("zookeeper.ssl.keystore.location", folder.resolve("keystore").toString());
    settings.put("zookeeper.ssl.keystore.password", "keystore");
    settings.put("zookeeper.ssl.keystore.type", "PKCS12");
    settings.put("zookeeper.ssl.truststore.location", folder.resolve("truststore").toString());
    settings.put("zookeeper.ssl.truststore.password", "truststore");
    settings.put("zookeeper.ssl.truststore.type", "PKCS12");
    store("keystore", ca.issue("CN=broker", List.of(HOST), from, DAY));
    store("truststore", ca.identity());
  }

  /**
   * Writes a key store whose password is its name. The file has no extension, so its type must come
   * from the setting.
   */
  private void store(String name, Identity identity) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("trusted", identity.certificate());
    store.setKeyEntry(
        name, identity.key(), name.toCharArray(), new Certificate[] {identity.certificate()});
    try (OutputStream out = Files.newOutputStream(folder.resolve(name))) {
      store.store(out, name.toCharArray());
    }
  }

  private interface Client {
    AutoCloseable connect(String address) throws IOException;
  }

  private AutoCloseable broker(String address) throws IOException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "zookeeper.connect=" + address,
                "broker.id=1",
                "listeners=PLAINTEXT://127.0.0.1:0",
                "console.port=-1",
                "log.dirs=" + folder.resolve("data")));
    settings.forEach((name, value) -> lines.add(name + "=" + value));
    Path file = Files.write(folder.resolve("server.properties"), lines);
    Process jvm =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "kafka.Kafka",
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    return () -> jvm.destroyForcibly().waitFor();
  }

  private SSLSession handshake(String certifiedHost) throws Exception {
    var cluster = BrokerConfig.parse(settings, new HostDefaults(3, "data")).cluster();
    return handshake(
        certifiedHost, address -> Znodes.connect(cluster.zooKeeperAt(address), _ -> {}));
  }

  private SSLSession handshake(String certifiedHost, Client client) throws Exception {
    Identity own = ca.issue("CN=server", List.of(certifiedHost), from, DAY);
    Map<String, String> stores =
        Map.of(
            "ssl.keystore.key",
            own.keyPem(),
            "ssl.keystore.certificate.chain",
            own.certificatePem(),
            "ssl.truststore.certificates",
            ca.identity().certificatePem());
    var sockets = JdkTls.load(TlsSettings.from(stores::get)).socketFactory();

    ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(HOST));
    try (AutoCloseable _ = client.connect(HOST + ":" + server.getLocalPort());
        server;
        SSLSocket socket = (SSLSocket) sockets.createSocket(server.accept(), null, true)) {
      socket.setNeedClientAuth(true);
      socket.startHandshake();
      return socket.getSession();
    }
  }

  @Test
  void theStoresProtocolsAndSuitesAreThoseOfTheSettings() throws Exception {
    String suite = "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256";
    settings.put("zookeeper.ssl.enabled.protocols", "TLSv1.2");
    settings.put("zookeeper.ssl.cipher.suites", "TLS_AES_256_GCM_SHA384, " + suite);
    SSLSession session = handshake(HOST);

    assertThat(session.getPeerPrincipal().getName()).isEqualTo("CN=broker");
    assertThat(session.getProtocol()).isEqualTo("TLSv1.2");
    assertThat(session.getCipherSuite()).isEqualTo(suite);
  }

  @Test
  void theNewestProtocolIsUsedWhereNoneAreListed() throws Exception {
    assertThat(handshake(HOST).getProtocol()).isEqualTo("TLSv1.3");
  }

  @Test
  void theServersNameIsChecked() {
    assertThatThrownBy(() -> handshake("other.example")).isInstanceOf(IOException.class);
  }

  @Tag("long")
  @Test
  void aBrokerCanTurnThatCheckOff() throws Exception {
    settings.put("zookeeper.ssl.endpoint.identification.algorithm", "");
    assertThat(handshake("other.example", this::broker).getPeerPrincipal().getName())
        .isEqualTo("CN=broker");
  }

  /**
   * Runs the broker in a separate process, because ZooKeeper's client enables revocation checks for
   * the whole JVM.
   */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"zookeeper.ssl.crl.enable", "zookeeper.ssl.ocsp.enable"})
  void aCertificateWhoseRevocationCannotBeCheckedIsRefused(String name) {
    settings.put(name, "true");

    assertThatThrownBy(() -> handshake(HOST, this::broker)).isInstanceOf(IOException.class);
  }

  @Test
  void aServerOfAnotherAuthorityIsRefused() throws Exception {
    store("truststore", Authority.create("CN=Other", from, DAY).identity());
    assertThatThrownBy(() -> handshake(HOST)).isInstanceOf(IOException.class);
  }
}
