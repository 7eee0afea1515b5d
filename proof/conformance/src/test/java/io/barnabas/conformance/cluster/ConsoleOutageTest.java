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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests node 1's console during a reassignment, and while a partition leader is first paused and
 * then killed.
 */
@Tag("long")
class ConsoleOutageTest {
  private static final Pattern PAGE = Pattern.compile("See (http://localhost:\\d+) ");
  private static final int RECORDS = 40_000;

  @Test
  @Timeout(400)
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

      showsTheQuorumAndOtherBrokers(api);
      reassigns(admin, api);
      whilePaused(nodes, api);
      whileDead(nodes, api);
      nodes.process(3).kill();
      Eventually.holds(
          () -> !api.json("/api/quorum").get("problem").asText().isEmpty(),
          () -> api.get("/api/quorum"));
    }
  }

  private static void showsTheQuorumAndOtherBrokers(ConsoleApi api) {
    assertThat(api.json("/api/quorum").findValuesAsText("role"))
        .containsExactlyInAnyOrder("Leader", "Follower", "Follower");
    assertThat(api.get("/api/brokers/3/settings")).contains("\"name\":\"node.id\",\"value\":\"3\"");
    assertThat(api.post("/api/topics", "{'name':'thrice','partitions':1,'replicas':3}"))
        .contains("done");
    Eventually.holds(
        () -> api.get("/api/topics/thrice").matches(".*\"replicas\":\\[\\d,\\d,\\d].*"),
        () -> api.get("/api/topics/thrice"));
  }

  /** Tests a reassignment that a throttle keeps in progress. */
  private static void reassigns(Admin admin, ConsoleApi api) throws Exception {
    api.post(
        "/api/topics/split/settings",
        "{'values':{'leader.replication.throttled.replicas':'*','follower.replication.throttled.replicas':'*'}}");
    for (int broker : List.of(2, 3)) {
      assertThat(
              api.post(
                  "/api/brokers/" + broker + "/settings",
                  "{'values':{'leader.replication.throttled.rate':'100000','follower.replication.throttled.rate':'100000'}}"))
          .contains("done");
    }
    assertThat(api.post("/api/reassignments/split/1", "{'replicas':[9]}")).doesNotContain("done");
    assertThat(api.post("/api/reassignments/split/1", "{'replicas':[3]}")).contains("done");
    Eventually.holds(
        () -> api.json("/api/reassignments").at("/0/adding/0/bytes").asLong() > 0,
        () -> api.get("/api/reassignments"));
    JsonNode ongoing = api.json("/api/reassignments").get(0);
    assertThat(ongoing.toString()).contains("\"from\":[2],\"to\":[3]", "\"isInSync\":false");
    assertThat(ongoing.at("/adding/0/bytes").asLong())
        .isLessThan(ongoing.get("leaderBytes").asLong());
    assertThat(
            api.send(
                    "DELETE",
                    "/api/reassignments/split/1",
                    "",
                    HttpResponse.BodyHandlers.ofString())
                .body())
        .contains("done");
    assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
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

  /**
   * Starts an export and reads one line. The export is far larger than the socket buffers, so most
   * records are not fetched yet.
   */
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
        .contains("failed", "partition 1 is unavailable");
    assertThat(api.sql("select count(*) from split where partition = 0")).contains("[[10]]");
    assertThat(api.get("/api/topics/split/search?text=x"))
        .contains("\"found\":10", "incomplete")
        .doesNotContain("\"isOver\":true");
    assertThatThrownBy(
            () -> api.get(ConsoleApi.sqlPath("select count(*) from split") + "&format=csv"))
        .hasCauseInstanceOf(IOException.class);
    assertThat(api.response("/api/topics/split/export").statusCode()).isEqualTo(422);
  }
}
