package io.barnabas.conformance.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.console.ConsoleApi;
import io.barnabas.conformance.group.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of node 1, while the leader of a partition is paused, and then killed. */
@Tag("long")
class ConsoleOutageTest {
  private static final Pattern PAGE = Pattern.compile("See (http://localhost:\\d+) ");
  private static final int RECORDS = 40_000;

  @Test
  void aResultIsWholeOrSaysThatItIsNot(@TempDir Path folder) throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(folder, Map.of("console.port", "0"));
        Admin admin =
            Admin.create(Map.of("bootstrap.servers", nodes.broker(1).bootstrapServers()))) {
      ConsoleApi api = new ConsoleApi(nodes.process(1).awaitOutput(PAGE).group(1));
      Eventually.holds(
          () -> api.get("/api/brokers").split("usableBytes", -1).length == 4,
          () -> api.get("/api/brokers"));
      admin
          .createTopics(List.of(new NewTopic("split", Map.of(0, List.of(1), 1, List.of(2)))))
          .all()
          .get();
      write(nodes.broker(1).bootstrapServers());

      whilePaused(nodes, api);
      whileDead(nodes, api);
    }
  }

  private static void write(String servers) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < RECORDS; i++) {
        producer.send(new ProducerRecord<>("split", i < 10 ? 0 : 1, null, "x".repeat(1_000)));
      }
    }
  }

  /** It is far larger than the sockets' buffers, so most of it is not fetched yet. */
  private static BufferedReader beginExport(ConsoleApi api) throws IOException {
    BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                api.send(
                        "GET",
                        "/api/topics/split/export",
                        "",
                        HttpResponse.BodyHandlers.ofInputStream())
                    .body(),
                UTF_8));
    assertThat(lines.readLine()).contains("\"offset\":0");
    return lines;
  }

  private static void whilePaused(ThreeNodes nodes, ConsoleApi api) throws IOException {
    try (BufferedReader lines = beginExport(api)) {
      String pid = Long.toString(nodes.process(2).pid());
      Process pause =
          new ProcessBuilder("sh", "-c", "kill -STOP $0; echo; sleep 2; kill -CONT $0", pid)
              .start();
      assertThat(pause.getInputStream().read()).isEqualTo('\n');
      CompletableFuture<String> count =
          CompletableFuture.supplyAsync(() -> api.sql("select count(*) from split"));
      assertThat(lines.lines().count()).isEqualTo(RECORDS - 1);
      assertThat(count.join()).contains("[[" + RECORDS + "]]", "\"isOver\":true");
    }
  }

  private static void whileDead(ThreeNodes nodes, ConsoleApi api) throws IOException {
    try (BufferedReader lines = beginExport(api)) {
      nodes.process(2).kill();
      assertThatThrownBy(() -> lines.lines().count()).isInstanceOf(UncheckedIOException.class);
    }
    JsonNode page = api.json("/api/topics/split/messages");
    assertThat(page.get("messages")).hasSize(10);
    assertThat(page.get("unavailable").fieldNames()).toIterable().containsExactly("1");
    assertThat(api.sql("select count(*) from split"))
        .contains("failed", "partitions [1] are unavailable");
    assertThat(api.sql("select count(*) from split where partition = 0")).contains("[[10]]");
    assertThat(api.get("/api/topics/split/search?text=x"))
        .contains("\"found\":10", "incomplete")
        .doesNotContain("\"isOver\":true");
    assertThat(api.response("/api/topics/split/export").statusCode()).isEqualTo(422);
  }
}
