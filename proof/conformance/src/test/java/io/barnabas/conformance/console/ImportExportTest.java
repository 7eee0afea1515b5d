package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.server.console.ConsoleStart;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports files as people save them, and exports a topic with transactions. */
class ImportExportTest {
  private static final Path SAMPLES = Path.of("src/test/resources/ordinary-files");
  private static BrokerProcess broker;
  private static Console console;

  @BeforeAll
  static void start(@TempDir Path folder) {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "console.port",
                "0",
                "transaction.state.log.num.partitions",
                "1"),
            new HostDefaults(3, folder.toString()));
    broker = BrokerProcess.start(config);
    console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow();
  }

  @AfterAll
  static void stop() {
    console.close();
    broker.stop();
  }

  private static String request(String method, String path, BodyPublisher body) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI uri = URI.create(console.url()).resolve("/api/topics" + path);
      return http.send(
              HttpRequest.newBuilder(uri).method(method, body).build(), BodyHandlers.ofString())
          .body();
    }
  }

  private static void create(String topic) throws Exception {
    request(
        "POST",
        "",
        BodyPublishers.ofString(
            "{'name':'%s','partitions':1,'replicas':1,'settings':{}}"
                .formatted(topic)
                .replace('\'', '"')));
  }

  private static String upload(String path, String sample) throws Exception {
    return request(
        "POST", path, BodyPublishers.ofFile(SAMPLES.resolve("import-" + sample + ".jsonl")));
  }

  private static String export(String topic) throws Exception {
    return request("GET", "/" + topic + "/export", BodyPublishers.noBody()).replace('"', '\'');
  }

  @Test
  void plainKeysAndValuesAreImportedAndOtherEncodingsRefused() throws Exception {
    create("plain");
    assertThat(upload("/plain/import", "gbk")).contains("line 1", "not UTF-8");
    assertThat(upload("/plain/import", "plain")).isEqualTo("1");
    assertThat(export("plain"))
        .hasLineCount(1)
        .contains("'key':{'text':'a'},'value':{'text':'hello'}");
  }

  @Test
  void recordsThatRetentionWouldDeleteAreOfferedThePresentTime() throws Exception {
    create("old");
    assertThat(upload("/old/import", "epoch-seconds"))
        .contains("retention would delete", "seconds", "present time");
    assertThat(
            request("POST", "/old/import", BodyPublishers.ofString("{}\n{\"time\":1700000000000}")))
        .contains("line 2", "retention would delete");
    assertThat(export("old")).isEmpty();
    assertThat(upload("/old/import?times=now", "epoch-seconds")).isEqualTo("2");
    assertThat(export("old")).hasLineCount(2).doesNotContain("'time':1798180000,");
  }

  @Test
  void anExportLeavesAbortedRecordsOut() throws Exception {
    create("paid");
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            "127.0.0.1:" + broker.addresses().getFirst().getPort(),
            "transactional.id",
            "till");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (String value : List.of("aborted", "committed", "aborted")) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("paid", value)).get();
        if (value.equals("aborted")) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
    assertThat(export("paid")).hasLineCount(1).contains("committed");
  }
}
