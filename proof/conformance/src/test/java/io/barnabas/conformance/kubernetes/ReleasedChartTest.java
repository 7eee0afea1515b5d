package io.barnabas.conformance.kubernetes;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that values written for a released chart mean the same in the current chart, and that
 * current brokers accept the settings that the released chart renders.
 */
class ReleasedChartTest {
  private static final Path RELEASED = Programs.RESOURCES.resolve("released");
  private static final String CHART = "charts/barnabas";
  private static final String SETTINGS = "(?m)(?<=^ {16})[a-z][\\w.-]*=.*";

  /** Patterns for the text that an upgrade must preserve in each Kubernetes object. */
  private static final List<String> KEPT =
      List.of(
          // Names, sizes and numbers from the values.
          "kept[\\w.-]+|\\b\\d{2,}(m|Mi|Gi)?\\b(?![\\w.])",
          // The cluster id, the voters and the other variables that identify a node. Excludes PODS
          // and POD_SPECS, which are digests of the pod templates and change with the image.
          "- \\{name: (?!PODS,|POD_SPECS,)[A-Z_\\d]+, value.*",
          "declared.json: .*",
          SETTINGS);

  /** Kubernetes refuses a change of these fields of a StatefulSet. */
  private static final String IMMUTABLE =
      "(?m)^  (serviceName|podManagementPolicy|selector|volumeClaimTemplates):.*(\n {3}.*)*";

  @TempDir Path folder;

  /** Lists the values files. Each is named COMMIT-CASE.yaml and belongs to the chart COMMIT.tgz. */
  static List<String> values() throws IOException {
    try (Stream<Path> files = Files.list(RELEASED)) {
      return files
          .map(it -> it.getFileName().toString())
          .filter(it -> it.endsWith(".yaml"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void anUpgradeKeepsWhatTheValuesSay(String values) throws IOException {
    Path released = unpack(values);
    Map<String, String> before = render(released, values);
    assertKept(before, render(Programs.CHECKOUT.resolve(CHART), values));

    // With --reuse-values, Helm renders the new chart with the installed chart's defaults.
    Path reused = folder.resolve("reused");
    run("cp", "-RL", Programs.CHECKOUT.resolve(CHART).toString(), reused.toString());
    Files.copy(released.resolve("values.yaml"), reused.resolve("values.yaml"), REPLACE_EXISTING);
    assertKept(before, render(reused, values));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aLaterImageTakesTheReleasedChartsSettings(String values) throws IOException {
    Map<String, String> settings = new HashMap<>();
    String brokers = brokersIn(render(unpack(values), values));
    String block = brokers.substring(brokers.indexOf("- name: SETTINGS"));
    for (String line : found(SETTINGS, block)) {
      settings.put(line.split("=", 2)[0], line.split("=", 2)[1].replace("$$", "$"));
    }
    assertThat(settings).containsKey("controller.quorum.bootstrap.servers");
    // The pod's start script adds these settings.
    settings.put("node.id", "0");
    settings.put("process.roles", "broker");
    settings.put("listeners", "CLIENT://:9092,INTERNAL://:9091,FORWARDED://:9095,EXTERNAL://:9094");

    BrokerConfig config = BrokerConfig.parseUnresolved(settings, HostDefaults.of(1, "/data"));

    assertThat(config.warnings()).isEmpty();
  }

  private static void assertKept(Map<String, String> before, Map<String, String> after) {
    assertThat(brokersIn(before)).contains("- name: SETTINGS");
    assertThat(after.keySet()).containsAll(before.keySet());
    before.forEach(
        (name, object) -> {
          // Ignore scripts and alert rules, which come from the chart and not from the values.
          String decided =
              object.replaceAll("(?s)command:.*?terminationMessagePolicy|groups:.*", "");
          for (String pattern : KEPT) {
            assertThat(found(pattern, decided))
                .as(name)
                .isSubsetOf(found(pattern, after.get(name).replace(";User:barnabas-node", "")));
          }
          if (name.startsWith("StatefulSet")) {
            assertThat(found(IMMUTABLE, after.get(name)))
                .as(name)
                .hasSize(4)
                .isEqualTo(found(IMMUTABLE, object));
          }
        });
  }

  /** Finds the brokers' StatefulSet by pattern, because the values may rename it. */
  private static String brokersIn(Map<String, String> objects) {
    List<String> sets =
        objects.entrySet().stream()
            .filter(it -> it.getKey().matches("StatefulSet kafka.*(?<!-controller)"))
            .map(Map.Entry::getValue)
            .toList();
    assertThat(sets).hasSize(1);
    return sets.getFirst();
  }

  private Path unpack(String values) throws IOException {
    Path archive = RELEASED.resolve(values.replaceFirst("-.*", ".tgz"));
    run("tar", "-zxf", archive.toString(), "-C", folder.toString());
    return folder.resolve(CHART);
  }

  /** Returns the rendered objects, keyed by kind and name. */
  private static Map<String, String> render(Path chart, String values) throws IOException {
    String helm = Programs.helm().resolve("helm").toString();
    String all =
        run(helm, "template", "kafka", chart.toString(), "--values=" + RELEASED.resolve(values));
    Map<String, String> objects = new TreeMap<>();
    for (String object : all.split("(?m)^---$", -1)) {
      for (String kind : found("(?m)(?<=^kind: ).*", object)) {
        objects.put(kind + " " + found("(?m)(?<=^  name: ).*", object).getFirst(), object);
      }
    }
    return objects;
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
  }

  private static String run(String... command) throws IOException {
    Command result = Command.run("", List.of(command));
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.output();
  }
}
