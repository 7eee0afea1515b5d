package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import io.barnabas.adapter.kafka.AdaptedProducer;
import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Handling;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.security.SecuredBroker.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's own transport, with TLS and SASL. */
class LibraryLoginTest {
  private static SecuredBroker broker;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    broker = SecuredBroker.start(folder, Map.of());
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  private static Map<String, String> settings(Protocol protocol, String mechanism) {
    Map<String, String> settings = new HashMap<>(broker.clientSettings(protocol, mechanism));
    settings.putAll(
        Map.of(
            "bootstrap.servers",
            broker.at(protocol).bootstrapServers(),
            "max.block.ms",
            "600000",
            "group.id",
            "library",
            "auto.offset.reset",
            "earliest"));
    return settings;
  }

  @ParameterizedTest
  @CsvSource({"SSL, none, TLSv1.2", "SASL_SSL, SCRAM-SHA-256, TLSv1.3"})
  void large_records_go_through_tls(Protocol protocol, String mechanism, String version)
      throws Exception {
    Map<String, String> settings = settings(protocol, mechanism);
    settings.put("ssl.enabled.protocols", version);
    String value = "0123456".repeat(130_000);
    try (var producer =
            new AdaptedProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer =
            new AdaptedConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      producer.send(new ProducerRecord<>(version, 0, "k", value)).get();
      consumer.assign(Set.of(new TopicPartition(version, 0)));
      assertThat(consumer.poll(Duration.ofSeconds(60)))
          .singleElement()
          .matches(one -> one.value().equals(value));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
  void a_wrong_password_ends_every_call(String mechanism) {
    Map<String, String> settings = settings(Protocol.SASL_PLAINTEXT, mechanism);
    settings.compute("sasl.jaas.config", (_, text) -> text.replace("-secret", "-guess"));
    assertRefused(settings, SaslAuthenticationException.class);
  }

  @Test
  void an_untrusted_certificate_ends_every_call() {
    Map<String, String> settings = settings(Protocol.SSL, "none");
    settings.keySet().removeIf(name -> name.startsWith("ssl.truststore"));
    assertRefused(settings, SslAuthenticationException.class);
  }

  private static void assertRefused(Map<String, String> settings, Class<? extends Exception> type) {
    try (var producer =
            new AdaptedProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer =
            new AdaptedConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        Barnabas barnabas = Barnabas.connect(new ClientProperties(settings))) {
      assertThatThrownBy(producer.send(new ProducerRecord<>("t", "v"))::get)
          .hasCauseInstanceOf(type);
      consumer.subscribe(Pattern.compile("t"));
      assertThatThrownBy(() -> consumer.poll(Duration.ofHours(1))).isInstanceOf(type);
      assertThatThrownBy(
              () -> barnabas.consume("t", "g", String.class, _ -> {}, Handling.inKeyOrder()))
          .isInstanceOfSatisfying(
              ConnectionException.class, e -> assertThat(e.isAuthenticationFailure()).isTrue());
    }
  }

  @Test
  void a_wrong_password_ends_the_console_consumer() throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--topic=t",
                "--bootstrap-server=" + broker.at(Protocol.SASL_PLAINTEXT).bootstrapServers()));
    broker
        .clientSettings(Protocol.SASL_PLAINTEXT, "PLAIN")
        .forEach(
            (name, value) ->
                arguments.add(
                    "--consumer-property=" + name + "=" + value.replace("-secret", "-guess")));
    Command tool =
        Tools.ofBarnabas("io.barnabas.cli.consumer.ConsoleConsumerCommand", "", arguments);
    assertThat(tool.exitCode()).isNotZero();
    assertThat(tool.errors()).containsIgnoringCase("password");
  }
}
