package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs in-process nodes with a PKCS12 trust store and a certificate issued for another host. */
@Timeout(120)
@Tag("slow")
class TlsSettingEffectsTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path folder;
  private final Map<String, String> stores = new HashMap<>();
  private String address;

  @BeforeEach
  void makeStores() throws Exception {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Instant from = Instant.now().minusSeconds(60);
    Authority ca = Authority.create("CN=CA", from, DAY);
    Identity own = ca.issue("CN=Ann,OU=Shop", List.of("other.example"), from, DAY);
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", ca.identity().certificate());
    try (OutputStream out = Files.newOutputStream(folder.resolve("trusted"))) {
      trusted.store(out, "secret".toCharArray());
    }
    stores.put("ssl.keystore.type", "PEM");
    stores.put("ssl.keystore.key", own.keyPem());
    stores.put("ssl.keystore.certificate.chain", own.certificatePem());
    stores.put("ssl.truststore.type", "PKCS12");
    stores.put("ssl.truststore.location", folder.resolve("trusted").toString());
    stores.put("ssl.truststore.password", "secret");
  }

  private AutoCloseable start(String data, String... lines) {
    Map<String, String> settings = new HashMap<>(stores);
    settings.put("ssl.client.auth", "required");
    settings.putAll(PropertiesText.parse(String.join("\n", lines), List.of()));
    HostDefaults defaults = new HostDefaults(1, folder.resolve(data).toString());
    return BrokerProcess.start(BrokerConfig.parse(settings, defaults))::stop;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"DEFAULT | User:CN=Ann,OU=Shop", "RULE:^CN=(.*?),OU=(.*)$/$1@$2/L | User:ann@shop"})
  void theRulesNameTheUserOfACertificate(String rules, String user) throws Exception {
    Map<String, String> client = new HashMap<>(stores);
    client.put("bootstrap.servers", address);
    client.put("security.protocol", "SSL");
    client.put("ssl.endpoint.identification.algorithm", "");
    try (var _ =
            start(
                "data",
                "listeners=SSL://" + address,
                "delegation.token.secret.key=secret",
                "ssl.principal.mapping.rules=" + rules);
        Cluster cluster = new Cluster(ClientConfig.from(new ClientProperties(client), "test"))) {
      var token =
          cluster.askAny(new CreateDelegationTokenRequest(), CreateDelegationTokenResponse.class);
      assertThat(token.principalType() + ":" + token.principalName()).isEqualTo(user);
    }
  }

  @Test
  void aWrongPasswordOfTheTrustStoreStopsTheStart() {
    assertThatThrownBy(
            () -> start("data", "listeners=SSL://" + address, "ssl.truststore.password=guess"))
        .hasMessageContaining("trusted");
  }

  @Test
  void aBrokerChecksItsControllersNameUnlessToldNotTo() throws Exception {
    String cluster =
        """
        controller.listener.names=C
        listener.security.protocol.map=C:SSL,PLAINTEXT:PLAINTEXT
        controller.quorum.bootstrap.servers=%s
        """
            .formatted(address);
    String broker = cluster + "process.roles=broker\nnode.id=2\nlisteners=PLAINTEXT://127.0.0.1:0";
    try (var _ =
        start("controller", cluster, "process.roles=controller", "listeners=C://" + address)) {
      start("lenient", broker, "ssl.endpoint.identification.algorithm=").close();

      assertThatThrownBy(
              () -> start("strict", broker, "initial.broker.registration.timeout.ms=500"))
          .hasStackTraceContaining(address);
    }
  }
}
