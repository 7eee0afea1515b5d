package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.security.login.ClientCredentials;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityPluginsTest {
  private static final String KAFKA = "org.apache.kafka.common.security.";

  private static BrokerConfig config(String... lines) {
    return BrokerConfig.parse(
        PropertiesText.parse(
            """
        listeners=OUT://:1,IN://:2
        listener.security.protocol.map=OUT:SASL_PLAINTEXT,IN:SASL_PLAINTEXT
        inter.broker.listener.name=IN
        """
                + String.join("\n", lines),
            List.of()),
        new HostDefaults(1, "data"));
  }

  private static Mechanisms at(String listener, BrokerConfig config) {
    return new Mechanisms(
        config,
        listener,
        () -> ClusterImage.empty(""),
        _ -> {
          throw new AssertionError();
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client.quota.callback.class",
        "listener.name.OUT.principal.builder.class",
        "listener.name.OUT.plain.sasl.server.callback.handler.class",
        "listener.name.out.gssapi.sasl.server.callback.handler.class",
        "sasl.server.callback.handler.class",
        "listener.name.in.scram-sha-256.sasl.client.callback.handler.class",
        "sasl.login.callback.handler.class",
        "sasl.login.class",
        "listener.name.out.oauthbearer.sasl.oauthbearer.jwt.validator.class",
        "sasl.oauthbearer.jwt.retriever.class",
        "sasl.oauthbearer.assertion.file",
        "ssl.engine.factory.class",
        "security.providers"
      })
  void aPluginStopsTheStartAndIsNamed(String setting) {
    assertThatThrownBy(() -> config(setting + "=com.acme.Own"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(setting);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "authorizer.class.name",
        "principal.builder.class",
        "listener.name.out.principal.builder.class",
        "create.topic.policy.class.name",
        "alter.config.policy.class.name",
        "listener.name.out.plain.sasl.server.callback.handler.class",
        "listener.name.out.plain.sasl.login.callback.handler.class"
      })
  void aPluginThatIsNotThereStopsTheStart(String setting) {
    BrokerConfig config =
        config(
            setting + "=com.acme.Own",
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.out.plain.sasl.jaas.config=PlainLoginModule required;");
    assertThatThrownBy(() -> new SecuredNetwork(config, null))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("com.acme.Own was not found");
  }

  @Test
  void aReporterThatIsNotThereIsLeftOut() {
    try (Plugins plugins =
        Plugins.load(config("metric.reporters=com.acme.Own"), (_, _) -> Optional.empty())) {
      assertThat(plugins.telemetry()).isEmpty();
    }
  }

  @Test
  void theOptionsOfACallbackHandlerAreNoPasswords() {
    BrokerConfig config =
        config(
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.out.plain.sasl.server.callback.handler.class=com.acme.Own",
            "listener.name.out.plain.sasl.jaas.config=PlainLoginModule required user_a=hash;");
    assertThat(at("OUT", config).accept("a", "hash")).isFalse();
  }

  @Test
  void kafkasOwnClassesWork() {
    BrokerConfig config =
        config(
            "sasl.enabled.mechanisms=PLAIN",
            "principal.builder.class=" + KAFKA + "authenticator.DefaultKafkaPrincipalBuilder",
            "listener.name.out.plain.sasl.server.callback.handler.class="
                + KAFKA
                + "plain.internals.PlainServerCallbackHandler",
            "listener.name.out.plain.sasl.jaas.config="
                + KAFKA
                + "plain.PlainLoginModule required user_a='pw';");
    assertThat(config.warnings()).isEmpty();
    assertThat(at("OUT", config).accept("a", "pw")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"com.acme.HashLoginModule", "com.acme.PlainLoginModule", "ScramLoginModule"})
  void theOptionsOfAnotherLoginModuleAreNoPasswords(String module) {
    BrokerConfig config =
        config(
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.out.plain.sasl.jaas.config=" + module + " required user_a=hash;");
    assertThatThrownBy(() -> at("OUT", config)).hasMessageContainingAll(module, "sasl.jaas.config");
  }

  @Test
  void anEmptyNameOrPasswordDoesNotOpenTheConsole() {
    String line = ".plain.sasl.jaas.config=PlainLoginModule required user_a='' user_=pw user_b=pw;";
    ConsoleAccounts accounts =
        new ConsoleAccounts(
            config(
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.in" + line,
                "listener.name.out" + line),
            () -> ClusterImage.empty(""),
            BootstrapUsers.NONE);

    assertThat(accounts.accepts("a", "")).isFalse();
    assertThat(accounts.accepts("", "pw")).isFalse();
    assertThat(accounts.accepts("b", "pw")).isTrue();
  }

  @Test
  void aClientRefusesPluginsToo() {
    JaasText.Entry login = JaasText.parseEntry("PlainLoginModule required username=a password=b;");
    assertThatThrownBy(
            () ->
                ClientCredentials.of(
                    "PLAIN", login, Map.of("sasl.login.class", "com.acme.Own")::get))
        .hasMessageContaining("sasl.login.class");
  }

  @Test
  void theScramUserOfAJaasLineCountsOnlyWhereNodesLogIn() {
    String line = ".sasl.jaas.config=ScramLoginModule required password=pw username=";
    BrokerConfig config =
        config(
            "sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512",
            "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256",
            "listener.name.in.scram-sha-256" + line + "node;",
            "listener.name.in.scram-sha-512" + line + "unused;",
            "listener.name.out.scram-sha-256" + line + "ghost;",
            "listener.name.out.scram-sha-512" + line + "admin bootstrapUser=true;");
    assertThat(at("IN", config).accept("node", "pw")).isTrue();
    assertThat(at("IN", config).accept("unused", "pw")).isFalse();
    assertThat(at("OUT", config).accept("ghost", "pw")).isFalse();
    assertThat(at("OUT", config).accept("admin", "pw")).isTrue();
    assertThat(
            new ConsoleAccounts(config, () -> ClusterImage.empty(""), BootstrapUsers.NONE)
                .accepts("ghost", "pw"))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "GBK"})
  void aJaasFileIsReadAsSavedWithItsPropertiesExpanded(String charset, @TempDir Path folder)
      throws IOException {
    String text =
        "// 北京\r\nKafkaServer {\r\n PlainLoginModule required user_a=\"${java.version}\";\r\n PlainLoginModule required user_b=pw;\r\n};";
    Path file = Files.writeString(folder.resolve("jaas.conf"), text, Charset.forName(charset));
    System.setProperty("java.security.auth.login.config", file.toString());
    try {
      Mechanisms plain = at("OUT", config("sasl.enabled.mechanisms=PLAIN"));
      assertThat(plain.accept("a", System.getProperty("java.version"))).isTrue();
      assertThat(plain.accept("a", "${java.version}")).isFalse();
      assertThat(plain.accept("b", "pw")).isTrue();
    } finally {
      System.clearProperty("java.security.auth.login.config");
    }
  }

  /**
   * Kafka starts with any login module in the JAAS file, and fails authentication for mechanisms
   * that have no module.
   */
  @Test
  void plainWithoutItsLoginModuleAcceptsNobody(@TempDir Path folder) throws IOException {
    BrokerConfig config = config("sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN");
    assertThatThrownBy(() -> at("OUT", config)).hasMessageContaining("needs credentials for PLAIN");
    String text = "KafkaServer { ScramLoginModule required username=a password=pw; };";
    Path file = Files.writeString(folder.resolve("jaas.conf"), text);
    System.setProperty("java.security.auth.login.config", file.toString());
    try {
      assertThat(at("OUT", config).names()).containsExactly("SCRAM-SHA-512", "PLAIN");
      assertThat(at("OUT", config("sasl.enabled.mechanisms=PLAIN")).accept("a", "pw")).isFalse();
    } finally {
      System.clearProperty("java.security.auth.login.config");
    }
  }
}
