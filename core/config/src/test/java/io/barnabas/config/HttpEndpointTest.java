package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpEndpointTest {
  private static final String OPEN_AND = "listeners=PLAINTEXT://:1,";
  private static final String SCRAM = "sasl.enabled.mechanisms=SCRAM-SHA-256";

  private static BrokerConfig config(String... lines) {
    Map<String, String> properties =
        new HashMap<>(Map.of("http.port", "8082", "schema.registry.port", "8081"));
    List.of(lines).forEach(line -> properties.put(line.split("=", 2)[0], line.split("=", 2)[1]));
    return BrokerConfig.parse(properties, new HostDefaults(2, "data"));
  }

  private static HttpEndpoint proxy(String... lines) {
    return config(lines).httpProxy().orElseThrow();
  }

  @Test
  void bothAreOffByDefaultAndThenOnLoopback() {
    BrokerConfig off = BrokerConfig.parse(Map.of(), new HostDefaults(2, "data"));
    assertThat(off.httpProxy()).isEmpty();
    assertThat(off.schemaRegistry()).isEmpty();
    assertThat(List.of(proxy(), config().schemaRegistry().orElseThrow()))
        .extracting(HttpEndpoint::host)
        .containsOnly("localhost");
  }

  @Test
  void aListenerThatAuthenticatesWinsUnlessAnotherIsNamed() {
    String sasl = OPEN_AND + "SASL_PLAINTEXT://:2";
    assertThat(proxy(sasl, SCRAM).listener().port()).isEqualTo(2);
    assertThat(proxy(sasl, "sasl.enabled.mechanisms=OAUTHBEARER").listener().port()).isEqualTo(2);
    assertThat(proxy(OPEN_AND + "SSL://:2", "ssl.client.auth=required").listener().port())
        .isEqualTo(2);
    assertThat(proxy(sasl, SCRAM, "http.listener.name=plaintext").listener().port()).isEqualTo(1);
  }

  @Test
  void whatWouldLetInMoreOrNobodyIsRefused() {
    assertThatThrownBy(
            () -> proxy(OPEN_AND + "SASL_PLAINTEXT://:2", "sasl.enabled.mechanisms=GSSAPI"))
        .hasMessageContaining("only GSSAPI");
    assertThatThrownBy(
            () -> proxy(OPEN_AND + "SSL://:2", "ssl.client.auth=required", "http.tls=false"))
        .hasMessageContaining("requires client certificates");
    assertThatThrownBy(() -> proxy("http.listener.name=NONE"))
        .hasMessageContaining("one of [PLAINTEXT]");
  }

  @Test
  void tlsIsOnWhereOthersReachAnEncryptedListenersUsers() {
    String listeners = OPEN_AND + "SASL_SSL://:2";
    assertThat(proxy(listeners, SCRAM).hasTls()).isFalse();
    assertThat(proxy(listeners, SCRAM, "http.host=0.0.0.0").hasTls()).isTrue();
    assertThat(proxy(listeners, SCRAM, "listener.name.sasl_ssl.ssl.client.auth=required").hasTls())
        .isTrue();
    assertThat(config("schema.registry.tls=true").schemaRegistry().orElseThrow().hasTls()).isTrue();
  }

  @Test
  void openPortsAndPlainPasswordsAreWarnedOf() {
    BrokerConfig open = config("schema.registry.host=0.0.0.0");
    assertThat(open.schemaRegistry().orElseThrow().exposure(open).orElseThrow())
        .contains("schema.registry.host=0.0.0.0", "without authentication");
    BrokerConfig plain = config(OPEN_AND + "SASL_PLAINTEXT://:2", SCRAM, "http.host=0.0.0.0");
    assertThat(plain.httpProxy().orElseThrow().exposure(plain).orElseThrow())
        .contains("without TLS");
    BrokerConfig encrypted = config(OPEN_AND + "SASL_SSL://:2", SCRAM, "http.host=0.0.0.0");
    assertThat(encrypted.httpProxy().orElseThrow().exposure(encrypted)).isEmpty();
  }
}
