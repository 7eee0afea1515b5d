package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.ApiRow;
import io.barnabas.broker.ServedApis;
import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.FullNode.Port;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.mirror.LinkSettings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no released script, option, setting, API version, registration feature, route or
 * metric has been removed. {@code -Dapi.record=COMMIT} adds this build's entries to the lists.
 */
class ReleasedInterfacesTest {
  private static final Path LISTS = Path.of("src", "test", "resources", "released");
  private static final Pattern METRIC = Pattern.compile("`((?:kafka|barnabas)_\\w+)[`{]");

  @Test
  void everyToolOptionIsStillThere() throws Exception {
    assertNoneHasGone("tool-options.txt", ToolCatalog.options());
  }

  @Test
  void everySettingIsStillKnownAndStillWorks() throws IOException {
    Set<String> lines = new TreeSet<>();
    Map.of(
            "broker", ConfigTable.BROKER,
            "topic", ConfigTable.TOPIC,
            "group", ConfigTable.GROUP,
            "client-metrics", ConfigTable.CLIENT_METRICS)
        .forEach(
            (scope, table) -> {
              for (ConfigKey key : table.keys()) {
                lines.add(scope + " " + key.name());
                if (key.used()) {
                  lines.add(scope + " " + key.name() + " works");
                }
              }
            });
    LinkSettings.DEFAULTS.keySet().forEach(name -> lines.add("mirror " + name));
    lines.add("mirror " + LinkSettings.SECURITY_FILE);
    assertNoneHasGone("settings.txt", lines);
  }

  @Test
  void everyApiVersionIsStillServed() throws IOException {
    Set<String> lines = new TreeSet<>();
    ServedApis.ofBrokers().forEach(api -> addVersions("broker", api, lines));
    ServedApis.ofControllers().forEach(api -> addVersions("controller", api, lines));
    assertNoneHasGone("api-versions.txt", lines);
  }

  private static void addVersions(String listener, ApiRow<?> api, Set<String> lines) {
    ApiKey key = api.key();
    int highest = key.highestVersion() - (key.latestVersionUnstable() ? 1 : 0);
    for (int version = api.lowestVersion(); version <= highest; version++) {
      lines.add(listener + " " + key.apiName() + " " + version);
    }
  }

  /**
   * A feature's version range must not grow either, because released nodes compare the whole range.
   */
  @Test
  void aNodeStillRegistersWithEveryPrivateFeature(@TempDir Path folder) throws IOException {
    try (FullNode node = new FullNode(folder)) {
      node.awaitReady();
      awaitAll(released("features.txt"), node::privateFeatures);
      assertNoneHasGone("features.txt", node.privateFeatures());
    }
  }

  @Test
  void everyRouteAndMetricIsStillServed(@TempDir Path folder, @TempDir Path other)
      throws Exception {
    try (BrokerProcess source =
            BrokerProcess.launch(
                BrokerSettings.in(other).madeBy(Make.barnabas()).with("console.port", "-1"));
        FullNode node = new FullNode(folder)) {
      source.awaitReady();
      node.awaitReady();
      node.use(source.broker().bootstrapServers());
      // Also require every documented metric, so that this fails until FullNode enables a new
      // feature.
      Set<String> metrics = metricsInTheManual();
      metrics.addAll(released("metrics.txt"));
      awaitAll(metrics, node::metrics);
      assertNoneHasGone("metrics.txt", node.metrics());
      // MBeans are refreshed every five seconds. Wait for those of the share partition, which was
      // created last.
      Eventually.holds(() -> node.mbeans().toString().contains("GivenUpRecords"), node::mbeans);
      awaitAll(released("mbeans.txt"), node::mbeans);
      assertNoneHasGone("mbeans.txt", node.mbeans());
      for (Port port : Port.values()) {
        assertRoutesAreServed(node, port);
      }
    }
  }

  private static void assertRoutesAreServed(FullNode node, Port port) throws IOException {
    String list = port.name().toLowerCase(Locale.ROOT) + "-routes.txt";
    Set<String> routes = new TreeSet<>();
    // The names of path parameters are not part of the interface.
    node.routes(port).forEach(it -> routes.add(it.replaceAll("\\{\\w+}", "{}")));
    assertNoneHasGone(list, routes);
    assertThat(released(list))
        .filteredOn(it -> !isServing(node.send(port, it.replace("{}", "0"))))
        .as("in the table of the %s port, but not served", port)
        .isEmpty();
    assertThat(List.of("GET /api/unknown", "PUT /api/topics", "GET /unknown", "PATCH /"))
        .noneMatch(it -> isServing(node.send(port, it)));
  }

  private static Set<String> metricsInTheManual() throws IOException {
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).toList()) {
        METRIC.matcher(Files.readString(page)).results().forEach(it -> names.add(it.group(1)));
      }
    }
    return names;
  }

  private static void awaitAll(Set<String> wanted, Supplier<Set<String>> current) {
    Eventually.holds(
        () -> current.get().containsAll(wanted),
        () -> "all that is released or in the manual, but " + gone(wanted, current.get()));
  }

  private static void assertNoneHasGone(String list, Set<String> current) throws IOException {
    assertThat(gone(released(list), current)).as("released in %s, and gone", list).isEmpty();
    if (System.getProperty("api.record") != null) {
      Files.write(LISTS.resolve(list), current);
    }
    assertThat(released(list)).as(list).isNotEmpty();
  }

  private static List<String> gone(Set<String> released, Set<String> current) {
    return released.stream().filter(it -> !current.contains(it)).toList();
  }

  private static Set<String> released(String list) throws IOException {
    return new TreeSet<>(Files.readAllLines(LISTS.resolve(list)));
  }

  @Test
  void aServerErrorIsNotServing() {
    assertThat(isServing(400, "{}")).isTrue();
    assertThat(List.of(405, 500, 501, 503)).noneMatch(status -> isServing(status, "{}"));
  }

  private static boolean isServing(HttpResponse<String> response) {
    return isServing(response.statusCode(), response.body());
  }

  /**
   * Whether a handler received the request. A 4xx from the handler counts, since the request has no
   * body and names no existing resource; a 5xx does not.
   */
  private static boolean isServing(int status, String body) {
    return status < 500
        && status != 405
        && Stream.of("there is nothing at", "<html", "HTTP 404 Not Found", "this port has only")
            .noneMatch(body::contains);
  }
}
