package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.Listener.SecurityProtocol;
import io.barnabas.config.acl.Authorizer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerConfigTest {
  private static final String INNER =
      "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,INNER:PLAINTEXT";
  private static final String AUTHORIZER =
      "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  private static final HostDefaults HOST = new HostDefaults(3, "data");

  private static BrokerConfig parse(String... lines) {
    return BrokerConfig.parse(PropertiesText.parse(String.join("\n", lines), List.of()), HOST);
  }

  @Test
  void anEmptyFileGivesTheDefaults() {
    BrokerConfig config = parse("");
    assertThat(config.nodeId()).isEqualTo(1);
    assertThat(config.listeners().bound()).hasToString("[PLAINTEXT://:9092]");
    assertThat(config.storage().logDirs()).containsExactly("data");
    assertThat(config.storage().metadataLogDir()).isEqualTo("data");
    assertThat(config.numNetworkThreads()).isEqualTo(3);
    assertThat(config.sockets().requestMaxBytes()).isEqualTo(104_857_600);
    assertThat(config.topicDefaults().retentionMs()).isEqualTo(604_800_000L);
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void everyTypedAccessorHasAValueByDefault() throws ReflectiveOperationException {
    BrokerConfig config = parse("");
    List<Object> views =
        List.of(config, config.sockets(), config.storage(), config.topicDefaults());
    for (Object view : views) {
      for (var method : view.getClass().getDeclaredMethods()) {
        if (java.lang.reflect.Modifier.isPublic(method.getModifiers())
            && method.getParameterCount() == 0
            && !method.getName().equals("rack")) {
          assertThat(method.invoke(view)).as(method.getName()).isNotNull();
        }
      }
    }
  }

  @Test
  void aStockKraftFileIsUnderstood() {
    BrokerConfig config =
        parse(
            "process.roles=broker,controller",
            "node.id=7",
            "controller.quorum.voters=7@localhost:9093",
            "listeners=PLAINTEXT://:9092,CONTROLLER://:9093",
            "controller.listener.names=CONTROLLER",
            "advertised.listeners=PLAINTEXT://broker.example:19092,CONTROLLER://localhost:9093",
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            "log.dirs=/a, /b");
    assertThat(config.nodeId()).isEqualTo(7);
    assertThat(config.listeners().bound()).hasToString("[PLAINTEXT://:9092]");
    assertThat(config.listeners().advertised()).hasToString("[PLAINTEXT://broker.example:19092]");
    assertThat(config.storage().logDirs()).containsExactly("/a", "/b");
    assertThat(config.listeners().controllers()).hasToString("[CONTROLLER://:9093]");
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void aControllersKeyStoreForAnUnmappedBrokersListenerSelectsTls() {
    String[] lines = {
      "process.roles=controller",
      "node.id=7",
      "controller.quorum.voters=7@localhost:9093",
      "listeners=CONTROLLER://:9093",
      "controller.listener.names=CONTROLLER",
      "listener.security.protocol.map=CONTROLLER:SSL",
      "inter.broker.listener.name=PEERS",
      "listener.name.peers.ssl.keystore.type=PEM"
    };
    assertThat(parse(lines).listeners().protocolOf("PEERS")).isEqualTo(SecurityProtocol.SSL);

    lines[5] += ",PEERS:SASL_SSL";
    assertThat(parse(lines).listeners().protocolOf("PEERS")).isEqualTo(SecurityProtocol.SASL_SSL);
  }

  @Test
  void aNodeThatTheFileDoesNotNameCanBeGivenLater() {
    BrokerConfig config = parse("broker.id=-1", "num.partitions=3");
    assertThat(config.namesNode()).isFalse();
    BrokerConfig given = config.withNodeId(8);
    assertThat(given.nodeId()).isEqualTo(8);
    assertThat(given.namesNode()).isTrue();
    assertThat(given.numPartitions()).isEqualTo(3);
    assertThat(parse("node.id=1").namesNode()).isTrue();
    assertThat(parse("broker.id=0").namesNode()).isTrue();
  }

  @Test
  void listenersOfControllersAreLeftOutWhateverTheySpeak() {
    Listeners listeners =
        parse(
                "listeners=PLAINTEXT://:9092,CONTROLLER://:9093",
                "controller.listener.names=CONTROLLER")
            .listeners();
    assertThat(listeners.bound()).hasToString("[PLAINTEXT://:9092]");
    assertThat(listeners.advertised()).hasToString("[PLAINTEXT://:9092]");
  }

  @Test
  void namesFromBeforeListenersStillCount() {
    Listeners listeners =
        parse("broker.id=0", "port=9999", "host.name=::1", "advertised.host.name=box").listeners();
    assertThat(listeners.bound()).hasToString("[PLAINTEXT://[::1]:9999]");
    assertThat(listeners.advertised()).hasToString("[PLAINTEXT://box:9999]");
  }

  @Test
  void brokerIdAndNodeIdAreOneNumber() {
    assertThat(parse("broker.id=5").nodeId()).isEqualTo(5);
    assertThat(parse("broker.id=-1").nodeId()).isEqualTo(1);
    assertThat(parse("broker.id=5", "node.id=5").nodeId()).isEqualTo(5);
    assertThatThrownBy(() -> parse("broker.id=5", "node.id=6"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage("node.id is 6 but broker.id is 5: they must be the same");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "num.partitions=zero | Invalid value zero for configuration num.partitions: Not a number of type INT",
        "num.partitions=0 | Invalid value 0 for configuration num.partitions: Value must be at least 1",
        "compression.type=lzma | Invalid value lzma for configuration compression.type: String must be one of: uncompressed, zstd, lz4, snappy, gzip, producer",
        "compression.gzip.level=0 | Invalid value 0 for configuration compression.gzip.level: Value must be -1 or from 1 to 9",
        "delete.topic.enable=yes | Invalid value yes for configuration delete.topic.enable: Expected value to be either true or false",
        "listeners=localhost:9092 | Invalid value localhost:9092 for configuration listeners: A listener has the form NAME://host:port",
        "listeners=PLAINTEXT://:70000 | Invalid value PLAINTEXT://:70000 for configuration listeners: A port must be from 0 to 65535",
        "listeners=PLAINTEXT://:99999999999999 | Invalid value PLAINTEXT://:99999999999999 for configuration listeners: A port must be from 0 to 65535",
        "listeners=OTHER://:9092 | Invalid value OTHER://:9092 for configuration listeners: listener.security.protocol.map has no protocol for OTHER",
        "listeners=PLAINTEXT://:1,PLAINTEXT://:2 | Invalid value PLAINTEXT://:1,PLAINTEXT://:2 for configuration listeners: Each listener must have a different name",
        "listeners= | Invalid value  for configuration listeners: Value must not be empty",
        "advertised.listeners=SSL://x:1 | Invalid value SSL://x:1 for configuration advertised.listeners: There is no listener named SSL",
        "log.durability=hope | Invalid value hope for configuration log.durability: String must be one of: journal, pagecache",
      })
  void aBadValueIsOneClearLine(String line, String message) {
    assertThatThrownBy(() -> parse(line))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage(message);
  }

  @Test
  void aPasswordIsNeverInAMessage() {
    ConfigKey key =
        new ConfigKey(
            "secret",
            ConfigType.PASSWORD,
            null,
            new Allowed.OneOf(List.of("x"), false),
            UpdateMode.READ_ONLY,
            new Support(Support.State.WORKS, ""),
            "");
    assertThatThrownBy(() -> key.parse("hunter2")).hasMessageNotContaining("hunter2");
  }

  @Test
  void anUnknownNameIsAWarningThatSuggestsTheNearest() {
    assertThat(parse("log.retension.ms=5", "something.else.entirely=1").warnings())
        .containsExactly(
            "Unknown configuration log.retension.ms: did you mean log.retention.ms?",
            "Unknown configuration something.else.entirely");
  }

  @Test
  void ofPortAndListenersItIsToldWhichOneCounts() {
    assertThat(parse("port=9849", "listeners=PLAINTEXT://:9092").warnings())
        .containsExactly("port has no effect beside listeners=PLAINTEXT://:9092");
    assertThat(parse("port=9849", "host.name=localhost").listeners().bound())
        .hasToString("[PLAINTEXT://localhost:9849]");
  }

  @Test
  void configsOfListenersAndPluginsAreKnown() {
    assertThat(
            parse(
                    "listener.name.external.ssl.keystore.location=/k",
                    "listener.name.external.plain.sasl.jaas.config=x",
                    "listener.name.external.max.connections=5",
                    "rsm.config.x=1")
                .warnings())
        .containsExactly("Known to Kafka, but without effect in this release:" + " rsm.config.x");
  }

  @Test
  void overridesWinAndMustHaveTheirForm() {
    assertThat(PropertiesText.parse("a=1\n#c\nb = 2", List.of("a=3=4")))
        .isEqualTo(Map.of("a", "3=4", "b", "2"));
    assertThatThrownBy(() -> PropertiesText.parse("", List.of("nonsense")))
        .isInstanceOf(InvalidConfigException.class);
    assertThatThrownBy(() -> PropertiesText.parse("a=\\u00zz", List.of()))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void whatIsSetAtRunTimeGoesBeforeTheFile() {
    BrokerConfig config =
        parse("message.max.bytes=1000", "fetch.max.bytes=5000")
            .withDynamic(
                Map.of("message.max.bytes", "3000"),
                Map.of("message.max.bytes", "2000", "log.segment.bytes", "2000000"));
    assertThat(config.topicDefaults().maxMessageBytes()).isEqualTo(3000);
    assertThat(config.topicDefaults().segmentBytes()).isEqualTo(2_000_000);
    assertThat(config.fetchMaxBytes()).isEqualTo(5000);
  }

  @ParameterizedTest
  @CsvSource({
    "max.session.timeout.ms=44000, min.session.timeout.ms (45000), max.session.timeout.ms (44000)",
    "session.timeout.ms=70000, session.timeout.ms (70000), max.session.timeout.ms (60000)",
    "min.heartbeat.interval.ms=5001, min.heartbeat.interval.ms (5001), heartbeat.interval.ms (5000)",
    "max.assignment.interval.ms=7, assignment.interval.ms (1000), max.assignment.interval.ms (7)",
  })
  void whatCountsForConsumerGroupsLiesWithinItsBounds(String line, String less, String more) {
    assertThatThrownBy(() -> parse("group.consumer." + line))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessage("group.consumer.%s must not be above group.consumer.%s".formatted(less, more));
  }

  @Test
  void membersMustBeAbleToBeatWithinTheirSession() {
    assertThatThrownBy(
            () ->
                parse(
                    "group.consumer.max.heartbeat.interval.ms=50000",
                    "group.consumer.heartbeat.interval.ms=45000"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("must be below group.consumer.session.timeout.ms (45000)");
  }

  @Test
  void whatTopicsInheritMustAgree() {
    assertThatThrownBy(
            () ->
                parse("log.cleaner.min.compaction.lag.ms=9", "log.cleaner.max.compaction.lag.ms=5"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("max.compaction.lag.ms (5)");
  }

  @Test
  void listenersThatEverybodyReachesAreNamed() {
    assertThat(parse("listeners=PLAINTEXT://:9092,INNER://127.0.0.1:9093", INNER).openListeners())
        .singleElement()
        .asString()
        .contains("PLAINTEXT://:9092", "bin/barnabas secure");
    assertThat(parse("listeners=PLAINTEXT://localhost:9092").openListeners()).isEmpty();
    assertThat(parse("listeners=PLAINTEXT://:9092", AUTHORIZER).openListeners()).isEmpty();
    assertThat(
            parse("listeners=PLAINTEXT://:9092", AUTHORIZER, "super.users=User:ANONYMOUS")
                .openListeners())
        .hasSize(1);
    assertThat(parse("listeners=SSL://:9092").openListeners()).hasSize(1);
    assertThat(parse("listeners=SSL://:9092", "ssl.client.auth=required").openListeners())
        .isEmpty();
    assertThat(
            parse("listeners=SASL_SSL://:9092,C://:9093", "controller.listener.names=C")
                .openListeners())
        .singleElement()
        .asString()
        .contains("C://:9093");
  }

  @Test
  void theAuthorizerHasSuperUsers() {
    assertThat(parse().authorizer()).isEmpty();
    assertThat(parse(AUTHORIZER, "super.users=User:a,b; User:c").authorizer())
        .contains(new Authorizer(Set.of("User:a,b", "User:c"), false));
    assertThatThrownBy(() -> parse(AUTHORIZER, "super.users=admin"))
        .hasMessageContaining("User:admin");
    assertThat(parse("authorizer.class.name=com.example.Mine", "super.users=User:c").authorizer())
        .contains(new Authorizer(Set.of(), false));
  }

  @Test
  void theConsoleOfASecuredBrokerHasTlsWhereOthersReachIt() {
    String secured = "listeners=SASL_SSL://:9092";
    String open = "console.host=0.0.0.0";
    assertThat(parse(secured, open).console().orElseThrow().tlsListener()).contains("SASL_SSL");
    assertThat(List.of(parse(secured), parse(open), parse(secured, open, "console.tls=false")))
        .allMatch(config -> config.console().orElseThrow().tlsListener().isEmpty());
  }
}
