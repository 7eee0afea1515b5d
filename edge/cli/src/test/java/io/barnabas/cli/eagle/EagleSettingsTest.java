package io.barnabas.cli.eagle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientProperties;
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
        .extracting(one -> one.settings().get().values())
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

  @Test
  void what_is_wrong_is_named() {
    assertThatThrownBy(() -> of("efak.zk.cluster.alias=a").clusters(it -> it))
        .hasMessageContaining("set a.bootstrap.servers");
    assertThatThrownBy(() -> of("efak.webui.port=70000").console(Path.of("/")))
        .hasMessageContaining("efak.webui.port");
  }
}
