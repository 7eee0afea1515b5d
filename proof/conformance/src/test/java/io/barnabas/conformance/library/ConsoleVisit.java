package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.Barnabas;
import io.barnabas.client.Json;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.remote.AddedCluster;
import io.barnabas.http.Site;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds a cluster to a console that runs by itself, and asks what the pages ask. */
record ConsoleVisit(HttpClient http, String url) {
  static void to(Broker broker, Path folder) throws IOException {
    ConsoleConfig config =
        new ConsoleConfig(
            "localhost",
            0,
            false,
            List.of(folder),
            "",
            folder,
            Optional.empty(),
            HistoryAddress.Login.NONE,
            List.of(),
            Map.of(),
            Map.of());
    try (Console console = Console.startAlone(config, Site.DIRECT, List.of());
        HttpClient http = HttpClient.newHttpClient()) {
      ConsoleVisit visit = new ConsoleVisit(http, console.url());
      assertThat(visit.ask("POST", "", new AddedCluster("far", "127.0.0.1:1", "")))
          .contains("nothing listens");
      visit.ask("POST", "", new AddedCluster("far", broker.bootstrapServers(), ""));
    }
    assertThat(Files.getPosixFilePermissions(folder.resolve("console.clusters")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    try (Console console = Console.startAlone(config, Site.DIRECT, List.of());
        HttpClient http = HttpClient.newHttpClient()) {
      new ConsoleVisit(http, console.url()).lookAround(broker);
    }
  }

  private void lookAround(Broker broker) {
    ask(
        "POST",
        "/far/api/topics",
        Map.of("name", "library-shown", "partitions", 1, "settings", Map.of()));
    try (Barnabas barnabas = Barnabas.connect(broker.bootstrapServers())) {
      barnabas.send("library-shown", null, "from afar");
      new GroupOffsets(barnabas.cluster())
          .commit(
              "far-readers",
              Committer.OUTSIDE,
              Map.of(new TopicPartition("library-shown", 0), CommittedOffset.at(0)));
    }
    see("/far/api/groups", "far-readers");
    see("/far/api/topics/library-shown/messages", "from afar");
    see("/far/api/topics/library-shown", "retention.ms");
    see("/far/api/brokers", "usableBytes");
    see("/far/api/audit", "\"create topic library-shown\",\"count\":1,\"cluster\":\"far\"");
    ask("DELETE", "/far", Map.of());
    see("/far/api/brokers", "there is nothing");
  }

  private void see(String path, String text) {
    Eventually.holds(
        () -> ask("GET", path, Map.of()).contains(text), () -> ask("GET", path, Map.of()));
  }

  private String ask(String method, String path, Object body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/api/clusters" + path))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(Json.writer().serialize(body)))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
  }
}
