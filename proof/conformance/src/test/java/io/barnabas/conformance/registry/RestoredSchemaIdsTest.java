package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.store.RestorePoints;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loses schemas on a real node, and checks that new schemas do not get their ids. */
class RestoredSchemaIdsTest {
  @TempDir Path folder;
  private final int port = Ports.free();
  private final List<Integer> ids = new ArrayList<>();
  private BrokerSettings settings;

  @BeforeEach
  void configure() {
    settings = BrokerSettings.in(folder).with("schema.registry.port", "" + port);
  }

  @Test
  void idsAreConsecutiveOverARestartButSkipAheadAfterEachRestoreOfTheFiles() throws IOException {
    runAndRegister();
    shell("tar -cf backup.tar --sparse data");
    runAndRegister();
    assertThat(ids).containsExactly(1, 2, 3, 4);
    for (int i = 0; i < 2; i++) {
      shell("rm -r data && tar -xf backup.tar");
      runAndRegister();
    }
    assertThat(ids).doesNotHaveDuplicates();
    runAndRegister();
    assertThat(ids.getLast()).isEqualTo(ids.get(6) + 3);
  }

  @Test
  @Tag("long")
  void idsSkipAheadAfterRestoresFromTheBucket() throws IOException {
    Path bucket = Files.createDirectory(folder.resolve("bucket"));
    settings =
        settings
            .with("remote.storage.url", bucket.toUri().toString())
            .with("remote.backup.enable", "true")
            .with("remote.backup.key", "A".repeat(43));
    runAndRegister();
    String early = RestorePoints.newestComplete(bucket).toString();
    deleteTopicAndRegister();
    restore("AAAAAAAAAAEAAAAAAAAAAQ", "--at", early);
    deleteTopicAndRegister();
    restore("AAAAAAAAAAIAAAAAAAAAAg", "--at", early, "--without", "_schemas");
    assertThat(ids).doesNotHaveDuplicates();
  }

  private void deleteTopicAndRegister() throws IOException {
    try (BrokerProcess node = BrokerProcess.start(settings.without("schema.registry.port"));
        Admin admin = Admin.create(Map.of("bootstrap.servers", node.broker().bootstrapServers()))) {
      admin
          .deleteTopics(List.of("_schemas"))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    runAndRegister();
  }

  private void restore(String clusterId, String... options) throws IOException {
    shell("rm -r data");
    Path file = Files.writeString(folder.resolve("restore.properties"), settings.properties());
    List<String> arguments =
        new ArrayList<>(
            List.of("restore", "-c", file.toString(), "--cluster-id", clusterId, "--take-over"));
    arguments.addAll(List.of(options));
    Command ran = Tools.ofBarnabas("io.barnabas.cli.front.BarnabasCommand", arguments);
    assertThat(ran.exitCode()).as("%s", ran).isZero();
    runAndRegister();
  }

  private void shell(String script) throws IOException {
    Command ran = Command.run("", List.of("sh", "-c", "cd \"$0\" && " + script, folder.toString()));
    assertThat(ran.exitCode()).as("%s", ran).isZero();
  }

  /** Starts the node, registers two new schemas, and stops the node. */
  private void runAndRegister() throws IOException {
    try (BrokerProcess node = BrokerProcess.start(settings);
        HttpClient http = HttpClient.newHttpClient()) {
      node.awaitReady();
      for (int i = 0; i < 2; i++) {
        Eventually.holds(() -> register(http), () -> ids);
      }
    }
  }

  private boolean register(HttpClient http) {
    String schema = "{'type':'fixed','name':'F" + ids.size() + "','size':1}";
    String body = "{\"schema\":\"" + schema.replace("'", "\\\"") + "\"}";
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/subjects/s" + ids.size() + "/versions"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    Matcher id =
        Pattern.compile("\"id\":(\\d+)")
            .matcher(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body());
    return id.find() && ids.add(Integer.valueOf(id.group(1)));
  }
}
