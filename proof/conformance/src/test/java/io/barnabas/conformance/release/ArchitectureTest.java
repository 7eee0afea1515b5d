package io.barnabas.conformance.release;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Enforces the allowed dependencies between shipped modules. Maven alone would allow every
 * transitive dependency.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
  private static final Path ROOT = Path.of("../..");

  /**
   * The modules that broker/node may use. Excludes the features, and the core modules that only
   * features need.
   */
  private static final List<String> OF_NODE =
      List.of(
          "library",
          "config",
          "coordinator",
          "log",
          "metadata",
          "network",
          "object-store",
          "observability",
          "plugin",
          "quorum",
          "replication",
          "security",
          "zookeeper");

  /** Every module may also use {@link #BASE}. */
  private static final Map<String, List<String>> ALLOWED =
      Map.ofEntries(
          entry("core/config", List.of()),
          entry("core/log", List.of()),
          entry("core/coordinator", List.of()),
          entry("core/metadata", List.of("config")),
          entry("core/replication", List.of("log")),
          entry("core/remote-log", List.of("log", "replication")),
          entry("core/mirror-source", List.of("log", "replication")),
          entry("io/security", List.of()),
          entry("io/network", List.of("security")),
          entry("client/library", List.of("security")),
          entry("broker/plugin", List.of("config", "metadata", "security")),
          entry("io/object-store", List.of("config", "security")),
          entry("broker/quorum", List.of("config", "metadata")),
          entry("broker/zookeeper", List.of("config", "metadata")),
          entry("broker/observability", List.of("config", "library")),
          entry("web/http", List.of("config", "network", "observability")),
          entry("web/schema", List.of()),
          entry(
              "web/console",
              List.of(
                  "library",
                  "config",
                  "http",
                  "metadata",
                  "network",
                  "observability",
                  "schema",
                  "security")),
          entry(
              "web/registry",
              List.of(
                  "library", "config", "http", "network", "observability", "schema", "security")),
          entry("broker/node", OF_NODE),
          entry("broker/backup", ofFeature("remote-log")),
          entry("broker/schedule", ofFeature("node")),
          entry("broker/mirror", ofFeature("mirror-source")));

  private static final List<String> BASE =
      List.of("core/environment", "core/protocol", "core/record");

  /** The modules that assemble the product, and may use any module. */
  private static final List<String> TOP =
      List.of(
          "broker/assembly",
          "app/server",
          "app/cli",
          "adapters/kafka-clients",
          "adapters/test-kit");

  private List<String> modules;
  private JavaClasses shipped;
  private Collection<Use> uses;

  /**
   * @param target another module, or the package of a library with a dot at its end
   */
  private record Use(String module, String target, Dependency example) {}

  @BeforeAll
  void importClasses() throws IOException {
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    modules = Artifacts.modules(ROOT).stream().map(it -> ROOT.relativize(it).toString()).toList();
    shipped =
        new ClassFileImporter()
            .importPaths(modules.stream().map(it -> ROOT.resolve(it + "/target/classes")).toList());
    Map<JavaClass, String> homes = new HashMap<>();
    shipped.forEach(type -> homes.put(type, moduleOf(type)));
    Map<String, Use> distinct = new TreeMap<>();
    homes.forEach(
        (type, module) -> {
          for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            JavaClass used = dependency.getTargetClass().getBaseComponentType();
            String target = homes.getOrDefault(used, used.getPackageName() + ".");
            if (!target.equals(module)) {
              distinct.putIfAbsent(module + " " + target, new Use(module, target, dependency));
            }
          }
        });
    uses = distinct.values();
  }

  @Test
  void everyModuleHasARule() {
    assertThat(modules)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(BASE, ALLOWED.keySet(), TOP).flatMap(it -> it.stream()).toList());
  }

  @Test
  void modulesUseOnlyThoseAllowed() {
    assertThat(uses)
        .filteredOn(it -> ALLOWED.containsKey(it.module()) && modules.contains(it.target()))
        .filteredOn(it -> !BASE.contains(it.target()))
        .isNotEmpty()
        .filteredOn(it -> !ALLOWED.get(it.module()).contains(it.target().split("/", -1)[1]))
        .isEmpty();
  }

  @Test
  void noDependencyRunsBackUpTheFolders() {
    assertThat(uses)
        .filteredOn(it -> modules.contains(it.target()))
        .isNotEmpty()
        .filteredOn(it -> levelOf(it.target()) > levelOf(it.module()))
        .isEmpty();
  }

  @Test
  void onlyTheConsoleUsesItsLibraries() {
    assertThat(usersOf("org.h2.", "jakarta.mail.")).containsOnly("web/console");
  }

  @Test
  void onlySchemasAndTheConsoleUseAvroAndProtobuf() {
    assertThat(usersOf("org.apache.avro.", "com.google.protobuf."))
        .isNotEmpty()
        .isSubsetOf("web/schema", "web/console");
  }

  @Test
  void theCoreKnowsNoNetworkLibraryAndNothingOfKafkas() {
    assertThat(usersOf("io.netty.", "org.apache.kafka.", "org.apache.zookeeper."))
        .isNotEmpty()
        .noneMatch(it -> it.startsWith("core/"));
  }

  @Test
  void nothingSimulatedIsShipped() {
    assertThat(shipped).noneMatch(resideInAnyPackage("io.barnabas.simulated.."));
  }

  private static List<String> ofFeature(String coreModule) {
    return Stream.concat(OF_NODE.stream(), Stream.of("node", coreModule)).toList();
  }

  private List<String> usersOf(String... packages) {
    return uses.stream()
        .filter(it -> Stream.of(packages).anyMatch(it.target()::startsWith))
        .map(Use::module)
        .toList();
  }

  private String moduleOf(JavaClass type) {
    String path = type.getSource().orElseThrow().getUri().getPath();
    return modules.stream().filter(it -> path.contains(it + "/target/")).findFirst().orElseThrow();
  }

  private static int levelOf(String module) {
    return Artifacts.FOLDERS.indexOf(module.substring(0, module.indexOf('/')));
  }
}
