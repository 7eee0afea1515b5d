package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka 3.9 or 4.4 starts with each of these files. */
class OrdinaryFilesTest {
  private static final String ZOOKEEPER = "zookeeper.connect=zk:2181";
  private static final String CONTROLLER =
      """
      process.roles=controller
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER""";

  private static BrokerConfig start(String... lines) {
    BrokerConfig config =
        BrokerConfig.parse(
            PropertiesText.parse(String.join("\n", lines), List.of()), new HostDefaults(1, "data"));
    BrokerConfig.checkStart(config);
    return config;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quota.producer.default=10485760",
        "quota.consumer.default=10485760",
        "zookeeper.metadata.migration.min.batch.size=100",
        "controller.quorum.voters=3000@controller:9093",
        "log.segment.bytes=102400"
      })
  void aLineOfKafka3ThatDoesNotApplyIsAWarning(String line) {
    assertThat(start(ZOOKEEPER, line).warnings())
        .singleElement()
        .asString()
        .contains(line.substring(0, line.indexOf('=')));
  }

  @ParameterizedTest
  @ValueSource(strings = {"copier", "expiration"})
  void aDefaultOfKafka3MayBeSpeltOut(String pool) {
    String name = "remote.log.manager." + pool + ".thread.pool.size";

    assertThat(start(ZOOKEEPER, name + "=-1").notes()).singleElement().asString().contains(name);
  }

  @Test
  void segmentsOfKafka3ThatAreTooSmallGetTheSmallestSize() {
    BrokerConfig small = start(ZOOKEEPER, "log.segment.bytes=102400");
    TopicConfig inherited = TopicConfig.resolve(start().layers(), Map.of("segment.bytes", "1000"));

    assertThat(small.topicDefaults().values().intOf("segment.bytes")).isEqualTo(1 << 20);
    assertThat(inherited.values().intOf("segment.bytes")).isEqualTo(1 << 20);
  }

  @Test
  void asInKafka4SuchASizeIsNotSetAnew() {
    assertThatThrownBy(() -> start("log.segment.bytes=102400")).hasMessageContaining("at least");
    assertThatThrownBy(() -> start(ZOOKEEPER, "log.segment.bytes=-1"))
        .hasMessageContaining("at least");
    assertThatThrownBy(
            () -> ConfigRules.checkTopic(Map.of("segment.bytes", "1000"), start().layers()))
        .hasMessageContaining("at least");
  }

  @Test
  void aControllerIgnoresTheAdvertisedListenersOfBrokers() {
    BrokerConfig config =
        start(CONTROLLER, "advertised.listeners=PLAINTEXT://host:9092,CONTROLLER://host:9093");

    assertThat(config.listeners().advertised()).isEmpty();
    assertThat(config.listeners().advertisedControllers())
        .extracting(Listener::host)
        .containsExactly("host");
    assertThat(config.warnings()).singleElement().asString().contains("PLAINTEXT://host:9092");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "controller.quorum.bootstrap.servers=CONTROLLER://host:9093",
        "controller.quorum.voters=1@CONTROLLER://host:9093"
      })
  void aControllersAddressMayNameItsListener(String line) {
    assertThat(start(CONTROLLER, line).cluster().controllers())
        .containsExactly(InetSocketAddress.createUnresolved("host", 9093));
  }

  @Test
  void aKraftNodeMayKeepTheLinesOfItsZooKeeperDays() {
    assertThat(start(CONTROLLER, ZOOKEEPER, "control.plane.listener.name=CONTROL").warnings())
        .hasSize(2)
        .allMatch(it -> it.endsWith("has no effect beside process.roles"));
  }
}
