package io.barnabas.conformance.plugin;

import static io.barnabas.conformance.plugin.AcmeNode.basic;
import static io.barnabas.conformance.plugin.AcmeNode.newTopics;
import static io.barnabas.conformance.plugin.AcmeNode.noReading;
import static io.barnabas.conformance.plugin.AcmeNode.read;
import static io.barnabas.conformance.plugin.AcmeNode.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.Cluster;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.protocol.message.GetTelemetrySubscriptionsRequest;
import io.barnabas.protocol.message.GetTelemetrySubscriptionsResponse;
import io.barnabas.protocol.message.PushTelemetryRequest;
import io.barnabas.protocol.message.PushTelemetryResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One broker with plugins of every kind. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginsTest {
  private static final String ANN = basic("ann", "ann-pw");
  private AcmeNode node;
  private BrokerProcess broker;
  private Admin operator;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    node =
        AcmeNode.in(folder)
            .with(
                "http.port=" + Ports.free(),
                "console.port=" + Ports.free(),
                "schema.registry.port=" + Ports.free(),
                "telemetry.max.bytes=100",
                "share.coordinator.state.topic.num.partitions=1");
    broker = node.start();
    operator = Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()));
    newTopics(operator, "news", "news-secret", "uneven", "jobs").get();
  }

  @AfterAll
  void stop() throws IOException {
    operator.close();
    broker.close();
    assertThat(broker.stdout() + " " + broker.stderr()).doesNotContain("lacks a verdict");
  }

  /** Without idempotence and retries, nothing would correct a reordering by the broker. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requestsKeepTheirOrderWhileDecisionsTakeUnevenTimes(boolean isIdempotent) throws Exception {
    try (var producer =
        node.producer(
            Map.of("enable.idempotence", isIdempotent, "batch.size", 0, "linger.ms", 0))) {
      producer.send(new ProducerRecord<>("uneven", "first")).get();
      List<Long> offsets = new ArrayList<>();
      for (var sent :
          IntStream.range(0, 100)
              .mapToObj(_ -> producer.send(new ProducerRecord<>("uneven", "")))
              .toList()) {
        offsets.add(sent.get().offset());
      }
      assertThat(offsets).isSorted().doesNotHaveDuplicates();
    }
  }

  @Test
  void aPatternAndAFetchSessionFollowTheAuthorizer() throws Exception {
    try (var producer = node.producer(Map.of());
        var consumer = node.consumer("readers", "consumer");
        Admin ann = node.admin()) {
      producer.send(new ProducerRecord<>("news", "today")).get();
      consumer.subscribe(new SubscriptionPattern("news.*"));
      assertThat(read(consumer, 1)).containsExactly("today");
      assertThat(
              ann.describeConsumerGroups(
                      List.of("readers"),
                      new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true))
                  .all()
                  .get()
                  .get("readers")
                  .members())
          .flatMap(it -> it.assignment().topicPartitions())
          .containsExactly(new TopicPartition("news", 0));
      ann.createAcls(noReading("news")).all().get();
      assertThatThrownBy(() -> read(consumer, 1)).isInstanceOf(TopicAuthorizationException.class);
    }
  }

  @Test
  @Tag("long")
  void aShareSessionFollowsTheAuthorizer() throws Exception {
    set(
            operator,
            ConfigResource.Type.GROUP,
            "workers",
            Map.of("share.auto.offset.reset", "earliest"))
        .get();
    try (var producer = node.producer(Map.of());
        var worker =
            new KafkaShareConsumer<>(
                node.ann(Map.of("group.id", "workers")),
                new StringDeserializer(),
                new StringDeserializer())) {
      producer.send(new ProducerRecord<>("jobs", "one")).get();
      worker.subscribe(List.of("jobs"));
      assertThat(worker.poll(Duration.ofMinutes(1))).hasSize(1);
      worker.commitSync();
      assertThat(
              operator.describeShareGroups(List.of("workers")).all().get().get("workers").members())
          .hasSize(1);
      assertThat(
              operator
                  .listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                  .all()
                  .get()
                  .get("workers"))
          .hasSize(1);
      operator.createAcls(noReading("jobs")).all().get();
      assertThatThrownBy(() -> worker.poll(Duration.ofMinutes(1)))
          .isInstanceOf(TopicAuthorizationException.class);
    }
  }

  @Test
  void httpCallersGoThroughThePluginsEachTime() throws Exception {
    for (String login :
        List.of(basic("eve", "eve-pw"), basic("eve", "eve-pw"), "Bearer badge-eve")) {
      assertThat(node.get("http.port", "/topics", login)).contains("news").doesNotContain("secret");
    }
    assertThat(node.calls()).filteredOn(it -> it.startsWith("login PLAIN eve")).hasSize(2);
    assertThat(node.get("http.port", "/topics", basic("eve", "guess"))).startsWith("401");
    assertThat(node.get("http.port", "/topics", "Bearer guess")).startsWith("401");
    assertThat(node.get("http.port", "/topics/throw-authorize/partitions/0/records", ANN))
        .startsWith("500");
    assertThat(node.get("schema.registry.port", "/subjects/secret-value/versions", ANN))
        .startsWith("403")
        .contains("Staff:ann");
    assertThat(node.get("console.port", "/metrics", basic("ann", "guess"))).startsWith("400");
    assertThat(node.get("console.port", "/metrics", ANN))
        .contains("\"news\"")
        .doesNotContain("news-secret")
        .containsPattern("barnabas_plugin_failures\\{.*Guard.*} [1-9]");
  }

  @Test
  void policiesRefuseAndNothingIsStored() throws Exception {
    assertThatThrownBy(newTopics(operator, "ugly", "pretty")::get)
        .hasCauseInstanceOf(PolicyViolationException.class);
    assertThatThrownBy(newTopics(operator, "throw-create")::get)
        .hasMessageContaining("Acme$Rules failed");
    assertThatThrownBy(
            set(operator, ConfigResource.Type.TOPIC, "pretty", Map.of("retention.ms", "-1"))::get)
        .hasMessageContaining("not for ever");
    assertThat(operator.listTopics().names().get())
        .contains("pretty")
        .doesNotContain("ugly", "throw-create");
  }

  @Test
  void noClientNamesAClass() {
    for (String name : List.of("metric.reporters", "principal.builder.class")) {
      assertThatThrownBy(
              set(operator, ConfigResource.Type.BROKER, "1", Map.of(name, "com.acme.Own"))::get)
          .hasMessageContaining("properties file");
    }
  }

  @Test
  void aPushReachesTheReceiver() {
    try (Cluster cluster =
        new Cluster(ClientConfig.of(broker.broker().bootstrapServers(), "pusher"))) {
      var wanted =
          cluster.askAny(
              new GetTelemetrySubscriptionsRequest(), GetTelemetrySubscriptionsResponse.class);
      var push =
          new PushTelemetryRequest()
              .clientInstanceId(wanted.clientInstanceId())
              .subscriptionId(wanted.subscriptionId())
              .metrics(ByteBuffer.allocate(100));
      assertThat(cluster.askAny(push, PushTelemetryResponse.class).errorCode()).isZero();
    }
    assertThat(node.calls()).filteredOn(it -> it.contains("pusher")).hasSize(1);
  }

  @Test
  @Tag("long")
  void aToolFindsAProviderByClasspath() throws IOException {
    Path folder = node.settings().folder();
    Path file =
        Files.write(
            folder.resolve("client.properties"),
            List.of(
                "config.providers=v",
                "config.providers.v.class=" + Acme.Vault.class.getName(),
                "config.providers.v.param.acme.log=" + folder.resolve("calls"),
                "security.protocol=${v:protocol}",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + node.ann(Map.of()).get("sasl.jaas.config")));
    Command tool =
        Command.run(
            "",
            List.of(
                "env",
                "CLASSPATH=" + folder + "/*",
                "../../bin/kafka-topics.sh",
                "--list",
                "--bootstrap-server",
                "127.0.0.1:" + node.staffPort(),
                "--command-config",
                file.toString()));
    assertThat(tool.output()).as(tool.errors()).contains("news");
  }
}
