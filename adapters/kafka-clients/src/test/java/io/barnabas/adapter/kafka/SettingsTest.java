package io.barnabas.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import javax.management.ObjectName;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.metrics.JmxReporter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SettingsTest {
  private static final String SPY = Spy.class.getName();

  @AutoClose private final StubBroker broker = new StubBroker();

  @BeforeEach
  void forgetCalls() {
    Spy.CALLS.clear();
  }

  private static void assertAlike(Function<ClientImplementation, AutoCloseable> client) {
    Function<ClientImplementation, Optional<Class<?>>> refusal =
        make ->
            Optional.ofNullable(catchThrowable(() -> client.apply(make).close()))
                .map(Object::getClass);
    assertThat(refusal.apply(ClientImplementation.ADAPTER))
        .isEqualTo(refusal.apply(ClientImplementation.KAFKA));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "acks= 1 ",
        "acks=2",
        "linger.m=5",
        "linger.ms=x",
        "enable.idempotence=FALSE",
        "security.protocol=plaintext",
        "send.buffer.bytes=-1",
        "buffer.memory=4294967296",
        "request.timeout.ms=2147483647",
        "compression.type=rar",
        "key.serializer=no.Such",
        "max.in.flight.requests.per.connection=6",
        "client.ids=x",
        "retries=0",
        "max.block.ms=9223372036854775807"
      })
  void aProducersSettingIsTakenOrRefusedAsByKafka(String setting) {
    assertAlike(make -> make.producer(broker, setting));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "partition.assignment.strategy=",
        "auto.offset.reset=first",
        "auto.offset.reset=by_duration:PT1H",
        "group.protocol=CLASSIC",
        "isolation.level=all",
        "max.poll.records=-1",
        "enable.auto.commit=True"
      })
  void aConsumersSettingIsTakenOrRefusedAsByKafka(String setting) {
    assertAlike(
        make -> make.consumer(broker, "group.id=settings", "heartbeat.interval.ms=50", setting));
  }

  @Test
  void aMissingSerializerAndANameThatIsNoTextAreRefused() {
    Properties settings = ClientImplementation.settings(broker);
    settings.remove("value.serializer");
    assertThatThrownBy(() -> new AdaptedProducer<>(settings))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("value.serializer");
    settings.put(1, "one");
    assertThatThrownBy(() -> new AdaptedConsumer<>(settings)).isInstanceOf(ConfigException.class);
  }

  @ParameterizedTest
  @EnumSource
  void aPluginGetsItsOwnSettingFromAProviderAndIsClosedOnce(
      ClientImplementation make, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("secrets"), "word=sesame");
    var consumer =
        make.consumer(
            broker,
            "interceptor.classes=" + SPY,
            "config.providers=file",
            "config.providers.file.class=" + FileConfigProvider.class.getName(),
            "spy.secret=${file:" + file + ":word}");
    consumer.close();
    consumer.close();
    assertThat(Spy.CALLS).containsExactly("configured sesame", "closed");
  }

  @ParameterizedTest
  @EnumSource
  void aFailedConstructionClosesThePluginsThatWereMade(ClientImplementation make) {
    for (String fault :
        List.of("interceptor.classes=" + SPY + ",java.lang.String", "spy.refuses=yes")) {
      Spy.CALLS.clear();
      assertThatThrownBy(() -> make.producer(broker, "interceptor.classes=" + SPY, fault))
          .isInstanceOf(KafkaException.class);
      assertThat(Spy.CALLS).as(fault).containsExactly("closed");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aReporterShowsTheMetricsUntilTheClientIsClosed(ClientImplementation make) throws Exception {
    var jmx = ManagementFactory.getPlatformMBeanServer();
    var name = new ObjectName("kafka.producer:type=producer-metrics,client-id=me");
    try (var _ =
        make.producer(
            broker,
            "client.id=me",
            "buffer.memory=100000",
            "metric.reporters=" + JmxReporter.class.getName())) {
      assertThat(jmx.getAttribute(name, "buffer-available-bytes")).isEqualTo(100_000.0);
    }
    assertThat(jmx.isRegistered(name)).isFalse();
  }

  @Test
  void clientsWithoutAnIdHaveMetricsOfTheirOwn() {
    try (var one = ClientImplementation.ADAPTER.consumer(broker);
        var other = ClientImplementation.ADAPTER.consumer(broker, "client.id=")) {
      assertThat(List.<Object>copyOf(one.metrics().keySet()))
          .doesNotContainAnyElementsOf(other.metrics().keySet());
    }
  }
}
