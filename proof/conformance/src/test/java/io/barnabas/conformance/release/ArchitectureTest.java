package io.barnabas.conformance.release;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Which shipped module may use which. Maven alone would allow every transitive dependency. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {
  private static final Path ROOT = Path.of("../..");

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
          // Of network only NettyTransport, which a deprecated method of ClientSecurity takes.
          entry("client/library", List.of("network", "security")),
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
          entry(
              "broker/node",
              List.of(
                  "library",
                  "config",
                  "coordinator",
                  "log",
                  "metadata",
                  "mirror-source",
                  "network",
                  "object-store",
                  "observability",
                  "plugin",
                  "quorum",
                  "remote-log",
                  "replication",
                  "security",
                  "zookeeper")));

  private static final List<String> BASE =
      List.of("core/environment", "core/protocol", "core/record");

  /** They put the others together, and may use all. */
  private static final List<String> TOP =
      List.of("app/server", "app/cli", "adapters/kafka-clients", "adapters/test-kit");

  private JavaClasses shipped;

  @BeforeAll
  void importClasses() throws IOException {
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    shipped =
        new ClassFileImporter()
            .importPaths(
                modules().stream().map(it -> ROOT.resolve(it + "/target/classes")).toList());
  }

  @Test
  void everyModuleHasARule() throws IOException {
    assertThat(modules())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(BASE, ALLOWED.keySet(), TOP).flatMap(it -> it.stream()).toList());
  }

  @Test
  void modulesUseOnlyThoseAllowed() throws IOException {
    for (Map.Entry<String, List<String>> rule : ALLOWED.entrySet()) {
      List<String> forbidden =
          modules().stream()
              .filter(it -> !it.equals(rule.getKey()) && !BASE.contains(it))
              .filter(it -> !rule.getValue().contains(it.substring(it.indexOf('/') + 1)))
              .toList();
      noClasses()
          .that(in(List.of(rule.getKey())))
          .should()
          .dependOnClassesThat(in(forbidden))
          .check(shipped);
    }
  }

  @Test
  void noDependencyRunsBackUpTheFolders() throws IOException {
    List<String> all = modules();
    for (String module : all) {
      List<String> above = all.stream().filter(it -> levelOf(it) > levelOf(module)).toList();
      noClasses().that(in(List.of(module))).should().dependOnClassesThat(in(above)).check(shipped);
    }
  }

  @Test
  void onlyTheConsoleUsesItsLibraries() {
    noClasses()
        .that(DescribedPredicate.not(in(List.of("web/console"))))
        .should()
        .dependOnClassesThat(resideInAnyPackage("org.h2..", "jakarta.mail.."))
        .check(shipped);
  }

  @Test
  void onlySchemasAndTheConsoleUseAvroAndProtobuf() {
    noClasses()
        .that(DescribedPredicate.not(in(List.of("web/schema", "web/console"))))
        .should()
        .dependOnClassesThat(resideInAnyPackage("org.apache.avro..", "com.google.protobuf.."))
        .check(shipped);
  }

  @Test
  void theCoreKnowsNoNetworkLibraryAndNothingOfKafkas() throws IOException {
    noClasses()
        .that(in(modules().stream().filter(it -> it.startsWith("core/")).toList()))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.netty..", "org.apache.kafka..", "org.apache.zookeeper.."))
        .check(shipped);
  }

  @Test
  void nothingSimulatedIsShipped() {
    assertThat(shipped).noneMatch(resideInAnyPackage("..environment.simulated.."));
  }

  private static DescribedPredicate<JavaClass> in(List<String> modules) {
    return DescribedPredicate.describe(
        "are in " + modules,
        type ->
            type.getSource()
                .map(source -> source.getUri().getPath())
                .filter(path -> modules.stream().anyMatch(it -> path.contains(it + "/target/")))
                .isPresent());
  }

  private static int levelOf(String module) {
    return Artifacts.FOLDERS.indexOf(module.substring(0, module.indexOf('/')));
  }

  private static List<String> modules() throws IOException {
    return Artifacts.modules(ROOT).stream()
        .map(it -> ROOT.relativize(it).toString())
        .filter(it -> !it.startsWith("proof/"))
        .toList();
  }
}
