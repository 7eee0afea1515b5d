package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no setting is silently ignored, and that only configured listeners are opened. */
class SupportTest {
  private static BrokerConfig parse(String... lines) {
    return BrokerConfig.parse(
        PropertiesText.parse(String.join("\n", lines), List.of()), new HostDefaults(1, "data"));
  }

  private static String otherThanDefault(ConfigKey key) {
    return Stream.of(
            "1", "3", "5", "6", "true", "false", "2000", "3000", "50000", "10000000", "ES256")
        .filter(
            value -> key.allows(value) && !key.parse(value).toString().equals(key.defaultValue()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(key.name()));
  }

  @Test
  void everySettingWithoutEffectSaysSoAtTheStart() {
    for (ConfigKey key : ConfigTable.BROKER.keys().stream().filter(it -> !it.used()).toList()) {
      String line = key.name() + "=" + otherThanDefault(key);
      assertThat(key.support().reason()).as(line).isNotBlank();
      if (key.support().state() == Support.State.REFUSED) {
        assertThatThrownBy(() -> parse(line), line).hasMessageContaining(key.name());
      } else {
        BrokerConfig config = parse(line);
        assertThat(
                key.support().state() == Support.State.UNSUPPORTED
                    ? config.warnings()
                    : config.notes())
            .singleElement()
            .asString()
            .contains(key.name(), key.support().reason());
      }
    }
  }

  @Test
  void everyUnsupportedSettingIsRefusedAtRunTime() {
    BrokerConfig broker = parse();
    assertRefuses(ConfigTable.BROKER, it -> ConfigRules.checkBroker(Map.of(), it, false, broker));
    assertRefuses(ConfigTable.TOPIC, it -> ConfigRules.checkTopic(it, broker.layers()));
    assertRefuses(ConfigTable.GROUP, it -> ConfigRules.checkGroup(Map.of(), it, broker));
  }

  private static void assertRefuses(ConfigTable table, Consumer<Map<String, String>> change) {
    assertThat(table.keys())
        .filteredOn(key -> !key.used() && key.support().state() != Support.State.NOT_NEEDED)
        .isNotEmpty()
        .allSatisfy(
            key ->
                assertThatThrownBy(() -> change.accept(Map.of(key.name(), otherThanDefault(key))))
                    .hasMessageContaining(key.name() + " is not supported"));
  }

  @Test
  void aPlaceholderSetAtRunTimeIsNeverAPassword() {
    Map<String, String> jaas =
        Map.of("listener.name.a.plain.sasl.jaas.config", "M required user_a=\"${env:PW}\";");
    assertThatThrownBy(() -> ConfigRules.checkBroker(Map.of(), jaas, false, parse()))
        .hasMessageContaining("config providers");
    assertThat(parse().withDynamic(jaas, Map.of()).textOf("a", "plain", "sasl.jaas.config"))
        .isNull();
  }

  @Test
  void aListenersSettingsAreDescribedWithoutItsSecrets() {
    Map<String, String> set =
        Map.of(
            "listener.name.a.ssl.keystore.location",
            "/k",
            "listener.name.a.ssl.keystore.password",
            "hunter2");
    List<ConfigEntry> entries =
        new ConfigDescription(parse().withDynamic(set, Map.of())).ofBroker();
    assertThat(entries)
        .filteredOn(it -> it.source() == ConfigSource.DYNAMIC_BROKER_CONFIG)
        .map(ConfigEntry::value)
        .containsExactly("/k", null);
    assertThat(entries.toString()).doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "listeners=IN://:1,C://:2\nlistener.security.protocol.map=IN:SSL",
        "listeners=C://:2\nprocess.roles=controller\nlistener.security.protocol.map=IN:SASL_SSL",
        "listeners=SSL://:1,C://:2",
        "listeners=SASL_PLAINTEXT://:1,C://:2",
        "listeners=SASL_SSL://:1\nprocess.roles=broker\ncontroller.quorum.voters=9@c:2"
      })
  void besideSecuredListenersAControllerListenerNeedsAProtocol(String file) {
    assertThatThrownBy(() -> BrokerConfig.checkStart(parse(file, "controller.listener.names=C")))
        .hasMessageContaining("no protocol for the controller listener C");
  }

  @Test
  void aZooKeeperEraFileAllowsAnyTimestampUnlessItSaysOtherwise() {
    String old = "zookeeper.connect=zk:2181";
    assertThat(parse(old).topicDefaults().messageTimestampAfterMaxMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(
            parse(old, "log.message.timestamp.after.max.ms=5")
                .topicDefaults()
                .messageTimestampAfterMaxMs())
        .isEqualTo(5);
    assertThat(
            TopicConfig.resolve(
                    parse(old).layers(), Map.of("message.timestamp.difference.max.ms", "7"))
                .messageTimestampAfterMaxMs())
        .isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "broker.id=2 | localhost",
        "zookeeper.connect=localhost:2181, 127.0.0.1,[::1]:2181/a/b | localhost",
        "advertised.listeners=PLAINTEXT://localhost:1 | localhost",
        "advertised.host.name=::1 | localhost",
        "zookeeper.connect=node11:2181,node22:2181/kafka | ''",
        "advertised.listeners=PLAINTEXT://192.0.2.1:9092 | ''"
      })
  void theShippedFileLeavesLoopbackOnlyWhenItNamesAnotherHost(String line, String host)
      throws IOException {
    String shipped = Files.readString(Path.of("../../config/server.properties"));
    assertThat(parse(shipped, line).listeners().bound().getFirst().host()).isEqualTo(host);
    assertThat(
            parse(shipped, "host.name.auto.expose=false", line)
                .listeners()
                .bound()
                .getFirst()
                .host())
        .isEqualTo("localhost");
    assertThat(parse("host.name=localhost", line).listeners().bound().getFirst().host())
        .isEqualTo("localhost");
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.dirs=\"/data\"", "broker.rack=north # the old hall"})
  void quotesAndCommentsInAValueAreWarnedOf(String line) {
    assertThat(parse(line).warnings()).singleElement().asString().endsWith(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "listener.name.SSL.ssl.client.auth",
        "listener.name.typo.ssl.client.auth",
        "listener.name.ssl.sasl.jaas.config",
        "sasl.jaas.config"
      })
  void aSettingThatNoListenerReadsIsWarnedOf(String name) {
    assertThat(
            parse(
                    "listeners=SSL://:1",
                    "listener.name.ssl.ssl.keystore.type=PEM",
                    name + "=required")
                .warnings())
        .singleElement()
        .asString()
        .startsWith(name + " has no effect");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"control.plane.listener.name=C", "zookeeper.metadata.migration.enable=true"})
  void whatIsLeftOverFromZooKeeperDoesNotStopAKraftNode(String line) {
    String roles = "process.roles=broker,controller";
    assertThat(parse(roles, line).warnings()).singleElement().asString().contains("no effect");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "control.plane.listener.name=C",
        "zookeeper.metadata.migration.enable=true",
        "zookeeper.metadata.migration.enable=true\nprocess.roles=broker,controller"
      })
  void aControlPlaneOrAMigrationThatIsInUseStopsTheStart(String lines) {
    assertThatThrownBy(() -> parse(lines, "zookeeper.connect=zk:1"))
        .hasMessageContaining("not supported");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "security.inter.broker.protocol=SSL",
        "security.inter.broker.protocol=SASL_PLAINTEXT",
        "inter.broker.listener.name=TYPO"
      })
  void aClustersInterBrokerListenerMustExist(String line) {
    String cluster = "listeners=PLAINTEXT://:1\nzookeeper.connect=zk:2181";

    assertThatThrownBy(() -> BrokerConfig.checkStart(parse(cluster, line)))
        .hasMessageContainingAll(line, "PLAINTEXT");
    BrokerConfig.checkStart(parse("listeners=PLAINTEXT://:1", line));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "controller.quorum.voters=1@a:1,2@b:1",
        "controller.quorum.voters=1@a:1,2@b:1\nprocess.roles=broker,controller",
        "controller.quorum.bootstrap.servers=a:1,b:1"
      })
  void oneOfSeveralControllersDoesNotStartAsAClusterOfItsOwn(String lines) {
    assertThatThrownBy(() -> BrokerConfig.checkStart(parse(lines)))
        .hasMessageContaining("controller.listener.names is not set");
    BrokerConfig.checkStart(parse("controller.quorum.voters=1@a:1"));
  }

  @Test
  void aClusterWithoutTheDefaultInterBrokerListenerIsWarnedOf() {
    BrokerConfig config = parse("listeners=SSL://:1", "zookeeper.connect=zk:2181");

    BrokerConfig.checkStart(config);
    assertThat(config.warnings()).singleElement().asString().contains("can't replicate");
  }

  @Test
  void twoInterBrokerSettingsMustAgree() {
    String file =
        "listeners=PLAINTEXT://:1,SSL://:2\nzookeeper.connect=zk:2181\nsecurity.inter.broker.protocol=SSL";

    assertThatThrownBy(
            () -> BrokerConfig.checkStart(parse(file, "inter.broker.listener.name=PLAINTEXT")))
        .hasMessageContaining("security.inter.broker.protocol=SSL");
    BrokerConfig.checkStart(parse(file, "inter.broker.listener.name=SSL"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "advertised.host.name",
        "advertised.port",
        "port",
        "allow.everyone.if.no.acl.found",
        "log.message.timestamp.difference.max.ms",
        "zookeeper.session.timeout.ms"
      })
  void aBlankThatKafkaDoesNotParseIsUnset(String name) {
    BrokerConfig config = parse(name + "=");

    assertThat(config.sets(name)).isFalse();
    assertThat(config.listeners().advertised().getFirst().port()).isEqualTo(9092);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "listener.name.a.plain.sasl.jaas.config=M required user_a=\"${ADMIN_PW}\";",
        "listener.name.a.plain.sasl.jaas.config=M required user_a='${ADMIN_PW}';",
        "delegation.token.secret.key=${ADMIN_PW}",
        "delegation.token.master.key=${ADMIN_PW}"
      })
  void aShellVariableThatWasNeverReplacedIsNoPassword(String line) {
    assertThatThrownBy(() -> parse(line)).hasMessageContaining("${env:ADMIN_PW}");
    assertThat(parse("ssl.key.password=a${b}c").textOf("a", "ssl.key.password"))
        .isEqualTo("a${b}c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"${admin-password}", "${ADMIN_PW:-admin}", "${vault:kafka:admin}"})
  void noOtherPlaceholderIsASecretEither(String placeholder) {
    assertThatThrownBy(() -> parse("delegation.token.master.key=" + placeholder))
        .hasMessageContaining("delegation.token.master.key");
  }

  @Test
  void clientCertificatesThatASaslListenerDoesNotAskForAreWarnedOf() {
    String file = "listeners=SASL_SSL://:1\nssl.client.auth=required";

    assertThat(parse(file).warnings())
        .singleElement()
        .asString()
        .contains("listener.name.sasl_ssl.ssl.client.auth");
    assertThat(parse(file, "listener.name.sasl_ssl.ssl.client.auth=none").warnings()).isEmpty();
  }

  @Test
  void layersPrintNoValue() {
    assertThat(parse("ssl.key.password=hunter2").layers().toString())
        .contains("ssl.key.password")
        .doesNotContain("hunter2");
  }
}
