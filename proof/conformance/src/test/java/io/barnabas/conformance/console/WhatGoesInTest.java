package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person sends, imports or exports in the browser is what arrives. */
@Tag("long")
class WhatGoesInTest extends BrowsedBroker {
  @TempDir Path files;

  @BeforeEach
  void logIn() throws Exception {
    logIn("root");
  }

  private void create(String topic, Map<String, String> configs) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs))).all().get();
    open("/topics/" + topic);
    browser.see("Produce message…");
  }

  private long end(String topic) throws Exception {
    TopicPartition only = new TopicPartition(topic, 0);
    return admin
        .listOffsets(Map.of(only, OffsetSpec.latest()))
        .partitionResult(only)
        .get()
        .offset();
  }

  private String proxy(String path, String body) throws Exception {
    return http("http://localhost:" + proxyPort + path, "application/vnd.kafka.avro.v2+json", body);
  }

  private static String http(String url, String type, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(url))
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("root:wonderland".getBytes(UTF_8)));
    if (!body.isEmpty()) {
      request.header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofString(body));
    }
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  private List<String> storedValues(String topic) throws Exception {
    return Pattern.compile("\"value\":\"([^\"]*)")
        .matcher(proxy("/topics/" + topic + "/partitions/0/records", ""))
        .results()
        .map(it -> HexFormat.of().formatHex(Base64.getDecoder().decode(it.group(1))).substring(10))
        .toList();
  }

  @Test
  void whatIsShownOfAValueCanBeSentBack() throws Exception {
    String fields =
        "{'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':20,'scale':2}},"
            + "{'name':'raw','type':'bytes'},{'name':'zero','type':'double'},"
            + "{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}";
    String schema =
        "{'type':'record','name':'R','fields':[%s]}".formatted(fields).replace("'", "\\\"");
    assertThat(
            http(
                registry.url() + "/subjects/priced-value/versions",
                "application/json",
                "{\"schema\":\"" + schema + "\"}"))
        .contains("\"id\":1");
    create("priced", Map.of());
    browser.click("Produce message…");
    browser.type("value", "{\"price\":12.34}");
    browser.confirm("Produce");
    browser.see("priced-value: raw: missing");
    browser.retype(
        "value",
        "{\"price\":12.34,\"raw\":\"abcd\",\"zero\":-0.0,\"at\":\"1970-01-01T00:00:01Z\"}");
    browser.submit("Produce");

    browser.clickOn("//tr[contains(., '12.34')]");
    browser.click("Resend…");
    String shown = browser.run("return document.querySelector('[name=value]').value");
    browser.retype("value", shown.replace("12.34", "12.35"));
    browser.submit("Produce");
    String read = proxy("/topics/priced/partitions/0/records?format=schema&count=1", "");
    Matcher value = Pattern.compile("\\{\"price.*Z\"}").matcher(read);
    assertThat(value.find()).as(read).isTrue();
    proxy(
        "/topics/priced",
        "{\"value_schema_id\":1,\"records\":[{\"value\":%s}]}".formatted(value.group()));

    String rest = "0669b71d" + "0000000000000080" + "d00f";
    assertThat(storedValues("priced"))
        .containsExactly("0404d2" + rest, "0404d3" + rest, "0404d2" + rest);
  }

  @Test
  void aRecreatedTopicIsCleanAndADeletedOneStaysDeleted() throws Exception {
    create("again", Map.of());
    String path = "/api/topics/again";
    call("POST", path + "/messages?plain=true", "{'value':'\\\\u0002'}");
    call(
        "POST",
        path + "/schema",
        "{'file':'n.avsc','base64':'%s'}"
            .formatted(Base64.getEncoder().encodeToString("\"int\"".getBytes(UTF_8))));
    assertThat(call("POST", path + "/messages/0/0/resend", "{'value':{'text':'7'}}"))
        .contains("done");
    assertThat(call("GET", path + "/messages/0/1/value", "")).isEqualTo("\016");
    call("POST", path + "/formats", "{'key':'long','value':'hex'}");
    open("/topics/again");
    browser.see("Schema file: n.avsc");
    browser.click("Produce message…");
    browser.type("value", "07");
    admin.deleteTopics(List.of("again")).all().get();
    browser.confirm("Produce");
    browser.await("//dialog//*[@role = 'alert'][contains(., 'again')]");
    assertThat(admin.listTopics().names().get()).doesNotContain("again");

    create("again", Map.of());
    browser.see("Schema file…");
    assertThat(call("GET", path + "/formats", "")).doesNotContain("hex", "long");
  }

  @Test
  void anExportHasWhatTheSearchFinds() throws Exception {
    create("haystack", Map.of());
    try (var producer =
        new KafkaProducer<>(client(Map.of()), new StringSerializer(), new StringSerializer())) {
      for (int n = 0; n < 2_000; n++) {
        var _ =
            producer.send(
                new ProducerRecord<>(
                    "haystack", n == 7 ? "needle" : "k", n % 200 == 0 ? "needle" : "hay"));
      }
    }
    open("/topics/haystack?text=hay&from=offset&at=5");
    browser.see("Searched");
    browser.retype("search", "needle");
    browser.clickOn("//option[. = 'In the value']");
    browser.see("9 found");
    for (String link : List.of("Export JSON", "Download CSV")) {
      String file =
          browser.run(
              "return fetch([...document.links].find(it => it.textContent === '%s').href).then(it => it.text())"
                  .formatted(link));
      assertThat(file.lines().filter(it -> !it.contains("offset\",")))
          .hasSize(9)
          .allMatch(it -> it.contains("needle"));
    }
  }

  private Path fileOf(int lines, int keylessLine) throws IOException {
    Path file = files.resolve(lines + ".jsonl");
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int line = 1; line <= lines; line++) {
        out.write(
            "{%s\"value\":\"%s\"}\n"
                .formatted(line == keylessLine ? "" : "\"key\":\"" + line + "\",", "x".repeat(80)));
      }
    }
    return file;
  }

  private void beginImport(Path file) throws IOException {
    browser.click("Import…");
    browser.type("file", file.toString());
    browser.confirm("Import");
  }

  @Test
  void aLineThatTheTopicWouldRejectStopsTheImportBeforeItWrites() throws Exception {
    create("keyed", Map.of("cleanup.policy", "compact", "max.message.bytes", "20000"));
    beginImport(fileOf(3_000, 1_500));
    browser.see("line 1500: nothing was sent: the topic is compacted");
    assertThat(
            call(
                "POST",
                "/api/topics/keyed/import",
                "{'key':'k'}\n{'key':'k','value':'%s'}".formatted("x".repeat(19_990))))
        .contains("line 2", "max.message.bytes");
    assertThat(end("keyed")).isZero();
  }

  @Test
  void aLargeImportShowsProgressAndCanBeCancelled() throws Exception {

    Path file = fileOf(600_000, 0);
    create("large", Map.of());
    browser.clickOn("//label[contains(., 'Live')]");
    beginImport(file);
    browser.see("of 600,000 messages.");
    browser.clickOn("//dialog//button[. = 'Cancel']");
    browser.see("the import was cancelled");
    long written = end("large");
    browser.see("%d of 600000 messages were written, up to line %1$d".formatted(written));

    browser.patience(120_000);
    browser.submit("Import");
    assertThat(end("large")).isEqualTo(written + 600_000);
  }

  @Test
  void theOverviewAndAResetShowExactFigures() throws Exception {
    fill("old", 1, 10);
    for (int n = 0; n < 6; n++) {
      commit("old-" + n, "old", n);
    }
    fill("busy", 2, 123_456);
    commit("live", "busy", 0);
    long lag = end("busy");
    open("/");
    browser.await(
        "//section[.//h2 = 'Consumer lag']//tr[1][td = 'live'][td = '%,d']".formatted(lag));
    open("/groups/live");
    browser.click("Reset offsets…");
    browser.confirm("Preview");
    browser.see(
        "Partitions without an offset: 1, with %,d messages to read".formatted(123_456 - lag));
    browser.see("Messages to read afterwards: 123,456.");
  }

  @Test
  void aChannelIsAddedOnce() throws Exception {
    open("/alerts");
    browser.type("url", "http://127.0.0.1:" + connectPort + "/hook");
    browser.run(
        "const form = document.querySelector('[name=url]').form; form.requestSubmit(); form.requestSubmit(); return ''");
    browser.await("//tr[contains(., 'Test')]");
    assertThat(
            call(
                "POST",
                "/api/alerts/channels",
                "{'kind':'WEBHOOK','url':'http://127.0.0.1:%d/hook'}".formatted(connectPort)))
        .contains("done");
    assertThat(call("GET", "/api/alerts", "")).containsOnlyOnce("WEBHOOK");
  }

  @Test
  void aUserWithFewAclsIsToldWhatIsMissing() throws Exception {
    create("guarded", Map.of());
    logIn("clerk", "DESCRIBE TOPIC guarded");
    String path = "/api/topics/guarded/";
    for (String method : List.of("POST", "GET", "DELETE")) {
      assertThat(call(method, path + "import?id=1", ""))
          .contains("clerk lacks the permission WRITE");
    }
    assertThat(call("GET", path + "export?text=v", "")).contains("clerk lacks the permission READ");
    allow("clerk", "WRITE TOPIC guarded");
    assertThat(call("POST", path + "import", "{'value':'v'}")).isEqualTo("1");
  }

  @Test
  void aLogOutThatFailsSaysSo() throws Exception {
    open("/topics");
    browser.see("Log out");
    browser.run("window.fetch = () => Promise.reject(new TypeError()); return ''");
    browser.click("Log out");
    browser.see("You are still logged in.");
  }
}
