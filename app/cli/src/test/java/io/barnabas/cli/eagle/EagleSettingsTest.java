package io.barnabas.cli.eagle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientProperties;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.history.HistoryAddress;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EagleSettingsTest {
  private static EagleSettings of(String text) throws IOException {
    return new EagleSettings(ClientProperties.read(new StringReader(text)));
  }

  @Test
  void aClusterMayNameItsKafkaConnect() throws IOException {
    EagleSettings settings =
        of(
            "efak.zk.cluster.alias=one\none.bootstrap.servers=k:9092\none.connect.url=http://c:8083/");
    assertThat(settings.connect(settings.clusters(it -> it))).hasToString("{one=http://c:8083}");
    assertThat(settings.unused()).isEmpty();
  }

  @Test
  void aClusterMayNameItsSchemaRegistry() throws IOException {
    EagleSettings settings =
        of(
            "efak.zk.cluster.alias=one\none.bootstrap.servers=k:9092\none.schema.registry.url=https://a:b@r:8081");
    assertThat(settings.registries(settings.clusters(it -> it)))
        .hasToString("{one=https://r:8081}");
    assertThat(settings.unused()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"efak", "kafka.eagle"})
  void clusters_and_their_logins_are_taken_over_and_the_rest_is_named(String prefix)
      throws IOException {
    EagleSettings settings =
        of(
            """
      efak.zk.cluster.alias=one, two
      one.zk.list=zk:2181/kafka
      one.efak.sasl.enable=false
      one.efak.sasl.mechanism=PLAIN
      two.bootstrap.servers=k:9092
      two.efak.sasl.enable=true
      two.efak.sasl.protocol=SASL_SSL
      two.efak.sasl.mechanism=PLAIN
      two.efak.ssl.enable=true
      two.efak.ssl.truststore.location=/trust
      two.efak.ssl.keystore.location=
      efak.webui.port=8049
      efak.topic.token=secret
      """
                .replace("efak", prefix));
    assertThat(settings.clusters(zooKeeper -> "found at " + zooKeeper))
        .extracting(one -> one.settings().values())
        .containsExactly(
            Map.of("bootstrap.servers", "found at zk:2181/kafka"),
            Map.of(
                "bootstrap.servers",
                "k:9092",
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "ssl.truststore.location",
                "/trust"));
    assertThat(settings.console(Path.of("/")).port()).isEqualTo(8049);
    assertThat(settings.unused()).containsExactly("efak.topic.token");
  }

  @ParameterizedTest
  @ValueSource(strings = {"efak", "kafka.eagle"})
  void the_database_is_taken_over(String prefix) throws IOException {
    EagleSettings settings =
        of(
            "efak.driver=org.h2.Driver\nefak.url=jdbc:h2:mem:ke\nefak.username=ann\nefak.password=p&w"
                .replace("efak", prefix));
    ConsoleConfig config = settings.console(Path.of("/none"));
    assertThat(config.history()).isEqualTo("jdbc:h2:mem:ke");
    assertThat(config.historyLogin()).isEqualTo(new HistoryAddress.Login("ann", "p&w"));
    assertThat(settings.unused()).isEmpty();
  }

  @Test
  void a_database_without_its_driver_is_named_and_the_console_starts() throws IOException {
    EagleSettings settings =
        of(
            "efak.driver=com.mysql.cj.jdbc.Driver\nefak.url=jdbc:mysql://127.0.0.1/ke?password=hunter2");
    assertThat(settings.console(Path.of("/none")).history()).isEmpty();
    assertThat(settings.notes())
        .singleElement()
        .asString()
        .contains(
            "efak.url has no effect until the jar of com.mysql.cj.jdbc.Driver is in /none/drivers")
        .doesNotContain("hunter2");
  }

  @Test
  void what_is_wrong_is_named() {
    assertThatThrownBy(() -> of("efak.zk.cluster.alias=a").clusters(it -> it))
        .hasMessageContaining("set a.bootstrap.servers");
    assertThatThrownBy(() -> of("efak.webui.port=70000").console(Path.of("/")))
        .hasMessageContaining("efak.webui.port");
    assertThatThrownBy(() -> of("efak.url=127.0.0.1:3306").console(Path.of("/")))
        .hasMessageContaining("efak.url");
  }
}
