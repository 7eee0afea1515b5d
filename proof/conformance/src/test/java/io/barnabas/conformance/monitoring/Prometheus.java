package io.barnabas.conformance.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A real Prometheus with the shipped alert rules. Their {@code for} clauses are removed, so alerts
 * fire immediately.
 */
public final class Prometheus implements AutoCloseable {
  static final Path RULES = Path.of("../../config/prometheus-alerts.yml").toAbsolutePath();

  private final Process process;
  private final int port;
  private final HttpClient http = HttpClient.newHttpClient();

  private Prometheus(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  static void assumeInstalled() {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/prometheus")), "Debian's prometheus is not installed");
  }

  /** Scrapes these console ports; the label {@code instance} of each is its port. */
  public static Prometheus scraping(Path folder, Collection<Integer> ports) throws IOException {
    assumeInstalled();
    Path home = Files.createDirectories(folder.resolve("prometheus"));
    Files.writeString(
        home.resolve("rules.yml"),
        Files.readString(RULES).replaceAll("(?m)^ +(for|interval): .*\n", ""));
    Files.writeString(
        home.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 1s, evaluation_interval: 500ms}
        rule_files: [rules.yml]
        scrape_configs:
          - job_name: barnabas
            static_configs: %s
        """
            .formatted(
                ports.stream()
                    .map(
                        it ->
                            "{targets: ['127.0.0.1:" + it + "'], labels: {instance: '" + it + "'}}")
                    .toList()));
    int port = Ports.free();
    return new Prometheus(
        new ProcessBuilder(
                "/usr/bin/prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:" + port)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("output").toFile())
            .start(),
        port);
  }

  /** Waits until a query has a result. */
  public void await(String query) {
    Eventually.holds(
        () -> !query(query).isEmpty(), () -> "nothing for " + query + "; firing: " + firing());
  }

  public void awaitFiring(String... alerts) {
    Eventually.holds(() -> firing().containsAll(List.of(alerts)), this::firing);
  }

  /** Waits until no alert fires, ignoring the alert about the test machine's free disk space. */
  public void awaitQuiet() {
    Eventually.holds(() -> Set.of("LogDirectoryLowOnSpace").containsAll(firing()), this::firing);
  }

  /** Returns the names of the firing alerts, without the "Barnabas" prefix. */
  public Set<String> firing() {
    return query("ALERTS{alertstate='firing'}").findValuesAsText("alertname").stream()
        .map(name -> name.replace("Barnabas", ""))
        .collect(Collectors.toSet());
  }

  private JsonNode query(String query) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100)); // limits the polling rate
    URI uri =
        URI.create(
            "http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    try {
      String body =
          http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
              .join()
              .body();
      return new ObjectMapper().readTree(body).path("data").path("result");
    } catch (IOException | CompletionException notReady) {
      return MissingNode.getInstance();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    http.close();
  }
}
