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
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No script, option, setting, metric or console route of the previous release has gone. */
class ReleasedInterfacesTest {
  private static final Path LISTS = Path.of("src", "test", "resources", "released");
  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `([^`]+)`");

  @Test
  void everyToolOptionIsStillThere() throws Exception {
    assertNoneHasGone("tool-options.txt", ToolCatalog.options());
  }

  /** The reference pages are generated from the product, and other tests keep them current. */
  @ParameterizedTest
  @CsvSource({"settings, # Settings", "metrics, ## Prometheus metrics"})
  void everyNameIsStillInTheReference(String page, String heading) throws IOException {
    String text = Files.readString(Path.of("../../docs/reference", page + ".md"));
    Set<String> names = new TreeSet<>();
    FIRST_CELL
        .matcher(text.substring(text.indexOf(heading)))
        .results()
        .forEach(cell -> names.add(cell.group(1)));
    assertNoneHasGone(page + ".txt", names);
  }

  private static void assertNoneHasGone(String list, Set<String> current) throws IOException {
    // The list for the next release.
    Files.write(Path.of("target", list), current);
    assertThat(Files.readAllLines(LISTS.resolve(list)))
        .isNotEmpty()
        .filteredOn(name -> !current.contains(name))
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

  @Test
  void aServerErrorIsNotServing() {
    assertThat(isServing(400, "{}")).isTrue();
    assertThat(List.of(405, 500, 501, 503)).noneMatch(status -> isServing(status, "{}"));
  }

  private static boolean isServed(HttpClient http, int port, String route) {
    String[] words = route.replaceAll("\\{\\w+}", "0").split(" ", 2);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .method(words[0], HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<String> response =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    return isServing(response.statusCode(), response.body());
  }

  /**
   * The request has no body and names nothing that exists, so a handler may refuse it, not fail.
   */
  private static boolean isServing(int status, String body) {
    return status < 500
        && status != 405
        && !body.contains("there is nothing at")
        && !body.contains("<html");
  }
}
