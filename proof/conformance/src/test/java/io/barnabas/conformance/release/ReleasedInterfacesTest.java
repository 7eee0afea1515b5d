package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No script, option or console route of the previous release has gone. */
class ReleasedInterfacesTest {
  private static final Path LISTS = Path.of("src", "test", "resources", "released");

  @Test
  void everyToolOptionIsStillThere() throws Exception {
    Set<String> current = ToolCatalog.options();
    // The list for the next release.
    Files.write(Path.of("target", "tool-options.txt"), current);
    assertThat(Files.readAllLines(LISTS.resolve("tool-options.txt")))
        .isNotEmpty()
        .filteredOn(option -> !current.contains(option))
        .isEmpty();
  }

  @Test
  void everyConsoleRouteIsStillServed(@TempDir Path folder) throws IOException {
    int port = Ports.free();
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .madeBy(Make.barnabas())
            .forGroups()
            .with("console.port", "" + port);
    try (BrokerProcess broker = BrokerProcess.start(settings);
        HttpClient http = HttpClient.newHttpClient()) {
      broker.awaitReady();
      assertThat(Files.readAllLines(LISTS.resolve("console-routes.txt")))
          .isNotEmpty()
          .allMatch(route -> isServed(http, port, route));
      assertThat(List.of("GET /api/unknown", "PUT /api/topics", "GET /unknown"))
          .noneMatch(route -> isServed(http, port, route));
    }
  }

  /** The request has no body and names nothing that exists, so a handler may well refuse it. */
  private static boolean isServed(HttpClient http, int port, String route) {
    String[] words = route.replaceAll("\\{\\w+}", "0").split(" ", 2);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .method(words[0], HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<String> response =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    return !response.body().contains("there is nothing at") && !response.body().contains("<html");
  }
}
