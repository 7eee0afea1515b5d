package io.barnabas.conformance.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.group.RecordTimes;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.Reading;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.console.ConsoleApi;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.share.ShareClients;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients read records that exist only in remote storage, with a real broker and a real S3 server.
 */
@Timeout(300)
class TieredClientsTest {
  private static final List<String> ALL =
      IntStream.range(0, 18).mapToObj(Integer::toString).toList();
  private static final List<String> COMMITTED =
      Stream.concat(ALL.stream().limit(4), ALL.stream().skip(12)).toList();

  private final int consolePort = Ports.free();
  private final int proxyPort = Ports.free();
  @TempDir private Path folder;
  @AutoClose private S3Server store;
  @AutoClose private Line line;
  @AutoClose private TieredBroker broker;

  private interface Reader {
    void check(String topic) throws Exception;
  }

  private void start(S3Server.Kind kind, UnaryOperator<BrokerSettings> more) throws IOException {
    store = S3Server.start(kind, folder.resolve("store"));
    line = Line.to(URI.create(store.endpoint()).getPort());
    broker =
        new TieredBroker(
            more.apply(
                store
                    .configure(BrokerSettings.in(folder), "tiered")
                    .with(
                        "remote.storage.s3.endpoint", "http://" + line.broker().bootstrapServers())
                    .with("console.port", "" + consolePort)
                    .with("http.port", "" + proxyPort)));
    broker.process.awaitReady();
  }

  private List<Reader> readers() {
    return List.of(
        this::official,
        this::shareGroup,
        this::oldClient,
        this::library,
        this::console,
        this::proxy,
        this::kcat);
  }

  @Test
  void everyClientReadsOldOffsets() throws Exception {
    start(S3Server.Kind.S3PROXY, it -> it);
    String topic = broker.createWithTransactions();
    for (Reader reader : readers()) {
      reader.check(topic);
    }
  }

  /**
   * Each client reads its own topic, so nothing is cached and its first fetch returns no records.
   */
  @Test
  @Tag("long")
  void noClientTakesASlowStoreForTheEndOrAGap() throws Exception {
    start(S3Server.Kind.MINIO, it -> it.with("remote.fetch.max.wait.ms", "5"));
    for (Reader reader :
        Stream.concat(readers().stream(), Stream.<Reader>of(this::tools, this::recordTime))
            .toList()) {
      line.delayResponses(Duration.ZERO);
      String topic = broker.createWithTransactions();
      line.delayResponses(Duration.ofMillis(100));
      reader.check(topic);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void aConsumerGetsLocalRecordsWhileTheStoreIsAwayAndTheRestLater(boolean hangs) throws Exception {
    start(S3Server.Kind.MINIO, it -> it.with("remote.storage.request.timeout.ms", "5000"));
    String old = broker.createWithTransactions();
    String fresh = broker.create(1, 1);
    if (hangs) {
      line.delayResponses(Duration.ofMinutes(10));
    } else {
      store.stop();
    }
    try (var consumer = broker.consumer(Map.of(), old, fresh);
        var producer = broker.producer(Map.of())) {
      for (String value : ALL.subList(0, 7)) {
        producer.send(new ProducerRecord<>(fresh, "k".repeat(300_000), value)).get();
        assertThat(TieredBroker.values(consumer, 1)).containsExactly(value);
      }
      assertThat(broker.offset(fresh, 0, OffsetSpec.earliestLocal()).offset()).isZero();
      assertThat(broker.offset(old, 0, OffsetSpec.earliest()).offset()).isZero();
      if (hangs) {
        line.delayResponses(Duration.ZERO);
      } else {
        store.restart();
      }
      assertThat(TieredBroker.values(consumer, ALL.size())).isEqualTo(ALL);
    }
    broker.awaitLocalStart(fresh, 0, 6);
  }

  /** The broker has the memory of a 256 MB container, so its cache holds only a few blocks. */
  @ParameterizedTest
  @CsvSource({"200, 16, 60000", "6, 3, 5000000", "60, 1, 900000"})
  @Tag("long")
  void aSmallBrokerServesManyReadersWithoutLoadingBlocksInVain(
      int partitions, int records, int bytes) throws Exception {
    start(
        S3Server.Kind.MINIO,
        it ->
            new BrokerSettings(
                folder,
                it.configs(),
                List.of("-Xmx80m", "-Xmn16m", "-XX:MaxDirectMemorySize=48m"),
                it.make()));
    String topic = broker.create(partitions, 64);
    List<String> sent =
        IntStream.range(0, partitions * records).mapToObj(Integer::toString).toList();
    try (var producer = broker.producer(Map.of("max.request.size", bytes + 1_000_000))) {
      for (int i = 0; i < sent.size(); i++) {
        var _ =
            producer.send(
                new ProducerRecord<>(topic, i % partitions, "k".repeat(bytes), sent.get(i)));
      }
    }
    broker.set(topic, "local.retention.ms", "1");
    IntStream.range(0, partitions).forEach(it -> broker.awaitLocalStart(topic, it, records));
    line.delayResponses(Duration.ofMillis(30));
    List<Map<String, Object>> consumers =
        List.of(
            Map.of(),
            Map.of("fetch.min.bytes", 50 << 20, "fetch.max.wait.ms", 20_000),
            Map.of("max.partition.fetch.bytes", 128 << 10),
            Map.of("fetch.max.bytes", 1 << 20));
    try (var threads = Executors.newCachedThreadPool()) {
      for (var read :
          consumers.stream()
              .map(
                  it ->
                      threads.submit(
                          () -> {
                            var consumer = broker.consumer(it, topic);
                            try {
                              return TieredBroker.values(consumer, sent.size());
                            } finally {
                              consumer.close(CloseOptions.timeout(Duration.ZERO));
                            }
                          }))
              .toList()) {
        assertThat(read.get()).containsExactlyInAnyOrderElementsOf(sent);
      }
    }
    assertThat(line.responseBytes()).isLessThan(2L * consumers.size() * sent.size() * bytes);
  }

  private void official(String topic) {
    TopicPartition partition = new TopicPartition(topic, 0);
    try (var consumer = broker.consumer(Map.of("isolation.level", "read_committed"), topic)) {
      assertThat(TieredBroker.values(consumer, COMMITTED.size())).isEqualTo(COMMITTED);
      long offset =
          consumer
              .offsetsForTimes(Map.of(partition, TieredBroker.FIRST_MS + 1_500))
              .get(partition)
              .offset();
      assertThat(offset).isEqualTo(2);
      // This segment has neither the start of the aborted transaction nor its marker.
      consumer.seek(partition, 8);
      assertThat(TieredBroker.values(consumer, 6)).isEqualTo(ALL.subList(12, 18));
    }
  }

  private void shareGroup(String topic) throws Exception {
    ShareClients clients = new ShareClients(broker.servers, topic);
    clients.configure(broker.admin, Map.of("share.isolation.level", "read_committed"));
    try (var member = clients.member(Map.of())) {
      assertThat(ShareClients.handle(member, COMMITTED.size(), _ -> AcknowledgeType.ACCEPT))
          .extracting(ConsumerRecord::value)
          .isEqualTo(COMMITTED);
    }
  }

  private void oldClient(String topic) {
    assertThat(
            Reading.fromStart(
                new Clients(broker.process.broker(), Release.V0_10), topic, 1, ALL.size()))
        .extracting(Incoming::value)
        .isEqualTo(ALL);
  }

  private void library(String topic) {
    List<String> values = new ArrayList<>();
    try (var client =
            Barnabas.connect(
                new ClientProperties(
                    Map.of(
                        "bootstrap.servers",
                        broker.servers,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest")));
        var consumer =
            client.consumer(topic + "-library", Deserializer.string(), Deserializer.string())) {
      consumer.assign(consumer.partitionsOf(topic));
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> values.add(it.value()));
            return values.contains(ALL.getLast());
          },
          () -> values);
    }
    assertThat(values).isEqualTo(COMMITTED);
  }

  private void recordTime(String topic) {
    try (var client = Barnabas.connect(broker.servers)) {
      var times =
          new RecordTimes(client.cluster(), client.cluster().describeTopics(List.of(topic), false));
      var range = new RecordTimes.Range(new io.barnabas.client.TopicPartition(topic, 0), 1, 20);
      Supplier<Outcome<Long>> time = () -> times.of(List.of(range)).get(range);
      Eventually.holds(() -> !time.get().isRetriable(), time);
      assertThat(time.get().orThrow()).isEqualTo(TieredBroker.FIRST_MS + 1000);
    }
  }

  private void console(String topic) {
    assertThat(
            new ConsoleApi("http://127.0.0.1:" + consolePort)
                .json("/api/topics/" + topic + "/messages?from=oldest")
                .findValuesAsText("offset"))
        .containsExactly("0", "1", "2", "3", "14", "15", "16", "17", "18", "19");
  }

  private void proxy(String topic) {
    List<String> values = new ArrayList<>();
    for (long offset = 0; offset < 20; ) {
      JsonNode page =
          new ConsoleApi("http://127.0.0.1:" + proxyPort)
              .json(
                  "/topics/"
                      + topic
                      + "/partitions/0/records?isolation=read_committed&offset="
                      + offset);
      page.path("records")
          .findValuesAsText("value")
          .forEach(it -> values.add(new String(Base64.getDecoder().decode(it), UTF_8)));
      assertThat(page.path("next_offset").asLong())
          .as(page.path("message").asText())
          .isGreaterThan(offset);
      offset = page.path("next_offset").asLong();
    }
    assertThat(values).isEqualTo(COMMITTED);
  }

  private void kcat(String topic) throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v kcat")).exitCode() == 0,
        "kcat is not installed");
    assertThat(
            Command.run(
                    "",
                    List.of(
                        "kcat",
                        "-b",
                        broker.servers,
                        "-C",
                        "-e",
                        "-X",
                        "fetch.wait.max.ms=50",
                        "-t",
                        topic))
                .output()
                .lines())
        .isEqualTo(COMMITTED);
  }

  private void tools(String topic) throws IOException {
    Command verify =
        Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            List.of("verify", "--bootstrap-server", broker.servers, "--topic", topic));
    assertThat(verify.exitCode()).as("%s", verify).isZero();
    for (var time :
        Map.of(
                "earliest",
                0,
                "earliest-local",
                17,
                "latest-tiered",
                16,
                "earliest-pending-upload",
                17,
                "" + (TieredBroker.FIRST_MS + 1),
                1)
            .entrySet()) {
      assertThat(
              Tools.ofBarnabas(
                      "io.barnabas.cli.offsets.GetOffsetsCommand",
                      List.of(
                          "--bootstrap-server",
                          broker.servers,
                          "--topic",
                          topic,
                          "--time",
                          time.getKey()))
                  .output())
          .isEqualTo(topic + ":0:" + time.getValue() + "\n");
    }
  }
}
