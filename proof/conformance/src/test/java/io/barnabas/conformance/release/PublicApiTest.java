package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Internal;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares all shipped modules with the signatures that {@code build/archive/KeepApi.java} has kept
 * of each release. The modules count as one, since a class may move between them.
 */
class PublicApiTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path RELEASED = Path.of("src/test/resources/released");

  /** Where new public types are wanted: the library, messages, the simulator, and the mark. */
  private static final Pattern PUBLIC_SURFACE =
      Pattern.compile(
          "io\\.barnabas\\.(client|adapter|test|protocol\\.message|environment\\.simulated)\\..*|io\\.barnabas\\.environment\\.Internal");

  @TempDir static Path folder;
  private static final Map<String, List<JApiClass>> byRelease = new TreeMap<>();

  @BeforeAll
  static void compareWithEachRelease() throws IOException {
    List<JApiCmpArchive> current = new ArrayList<>();
    for (String layer : List.of("core", "edge", "adapters")) {
      for (Path module : list(ROOT.resolve(layer))) {
        if (Files.exists(module.resolve("pom.xml"))) {
          current.add(jar(module.resolve("target/classes")));
        }
      }
    }
    // It was a part of core/environment in 105020b3.
    current.add(jar(ROOT.resolve("proof/simulated-environment/target/classes")));
    for (Path kept : list(RELEASED)) {
      if (kept.toString().endsWith(".jar.gz")) {
        byRelease.put(kept.getFileName().toString(), compare(unzipped(kept), current));
      }
    }
    assertThat(byRelease).isNotEmpty();
  }

  @Test
  void programsOfEveryReleaseStillCompileAndLink() {
    StringBuilder report = new StringBuilder();
    byRelease.forEach((release, classes) -> report.append(incompatibilities(release, classes)));
    assertThat(report.toString()).as("keep what was released, as a @Deprecated delegate").isEmpty();
  }

  /**
   * A record pattern lists the components, so no added constructor or accessor keeps it working.
   * Only the latest release counts: the first two differ, and a record has one list.
   */
  @Test
  void recordPatternsOfThePreviousReleaseStillCompile() throws IOException {
    assertThat(changedRecords(byRelease.get("api-" + PreviousRelease.name() + ".jar.gz")))
        .as("keep a released record's components; put what is new into another type")
        .isEmpty();
  }

  @Test
  void newServerTypesArePackagePrivateOrInternal() {
    List<String> unreleased = null;
    for (List<JApiClass> classes : byRelease.values()) {
      List<String> added = new ArrayList<>(addedPromises(classes));
      if (unreleased != null) {
        added.retainAll(unreleased);
      }
      unreleased = added;
    }
    assertThat(unreleased)
        .as("make these package-private, or mark them or their package @Internal")
        .isEmpty();
  }

  @Test
  void breaksAndNewPublicTypesAreNoticed() throws IOException {
    List<JApiClass> classes =
        compare(
            compiled(
                """
                public class Server {
                  public void start(String name) {}
                  public static class Gone {}
                  public static class MarkedLate {}
                  @Internal public static class NeverPromised {}
                }
                """),
            List.of(
                compiled(
                    """
                    public class Server {
                      public void start(CharSequence name) {}
                      @Internal public static class MarkedLate { private MarkedLate() {} }
                      public static class Added {}
                      @Internal public static class Marked { public static class Inner {} }
                      static class Hidden { public static class Inner {} }
                    }
                    """)));

    assertThat(incompatibilities("sample", classes))
        .contains("start(java.lang.String)", "Server$Gone", "Server$MarkedLate")
        .doesNotContain("NeverPromised");
    assertThat(addedPromises(classes)).containsExactly("sample.Server$Added");
  }

  @Test
  void theMarkOfAPackageCoversItsTypes() throws IOException {
    JApiCmpArchive old = compiled("class Server {}");
    String added = "public class Server {}";

    assertThat(addedPromises(compare(old, List.of(compiled(added)))))
        .containsExactly("sample.Server");
    assertThat(addedPromises(compare(old, List.of(compiled("@Internal", added))))).isEmpty();
  }

  @Test
  void changedRecordComponentsAreNoticed() throws IOException {
    JApiCmpArchive old =
        compiled(
            """
        public class Server {
          public record Grown(int a) {}
          public record Swapped(int a, int b) {}
          public record Retyped(java.util.List<String> a) {}
          public record NoRecord(int a) {}
          public record Renamed(int a) {}
          @Internal public record NeverPromised(int a) {}
        }
        """);
    JApiCmpArchive current =
        compiled(
            """
        public class Server {
          public record Grown(int a, int b) { public Grown(int a) { this(a, 0); } }
          public record Swapped(int b, int a) {}
          public record Retyped(java.util.List<Long> a) {}
          public static final class NoRecord {}
          public record Renamed(int b) { public int a() { return b; } }
          @Internal public record NeverPromised(long a) {}
        }
        """);

    assertThat(changedRecords(compare(old, List.of(current))))
        .map(name -> name.replace("sample.Server$", ""))
        .containsExactlyInAnyOrder("Grown", "Swapped", "Retyped", "NoRecord");
  }

  private static List<JApiClass> compare(JApiCmpArchive old, List<JApiCmpArchive> current) {
    Options options = Options.newDefault();
    // Optional dependencies, and libraries that only an old release used.
    options.addIgnoreMissingClassRegularExpression("(?!io\\.barnabas\\.).*");
    return new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
        .compare(List.of(old), current);
  }

  private static String incompatibilities(String release, List<JApiClass> classes) {
    List<JApiClass> broken = new ArrayList<>(classes);
    broken.removeIf(it -> it.isBinaryCompatible() && (it.isSourceCompatible() || wasSealed(it)));
    broken.removeIf(it -> !wasPromised(it));
    Options options = Options.newDefault();
    options.setOutputOnlyModifications(true);
    return broken.isEmpty()
        ? ""
        : release + ": " + new StdoutOutputGenerator(options, broken).generate();
  }

  private static List<String> addedPromises(List<JApiClass> classes) {
    return classes.stream()
        .filter(it -> !wasPromised(it))
        .filter(it -> it.getNewClass().filter(PublicApiTest::isPromised).isPresent())
        .map(JApiClass::getFullyQualifiedName)
        .filter(name -> !PUBLIC_SURFACE.matcher(name).matches())
        .toList();
  }

  private static List<String> changedRecords(List<JApiClass> classes) {
    List<String> changes = new ArrayList<>();
    for (JApiClass type : classes) {
      Optional<RecordComponents> old = type.getOldClass().flatMap(RecordComponents::of);
      Optional<RecordComponents> current = type.getNewClass().flatMap(RecordComponents::of);
      if (old.isPresent()
          && wasPromised(type)
          && current.filter(old.get()::hasPatternOf).isEmpty()) {
        changes.add(type.getFullyQualifiedName());
      }
    }
    return changes;
  }

  /** No program implements a sealed interface, so a new method in it breaks none. */
  private static boolean wasSealed(JApiClass type) {
    return type.getOldClass().map(it -> it.getAttribute("PermittedSubclasses")).isPresent();
  }

  private static boolean wasPromised(JApiClass type) {
    return type.getOldClass().filter(PublicApiTest::isPromised).isPresent();
  }

  /** Whether other packages see it, and neither it nor anything around it is internal. */
  private static boolean isPromised(CtClass type) {
    int modifiers = type.getModifiers();
    if (!(Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers))
        || type.hasAnnotation(Internal.class)) {
      return false;
    }
    try {
      if (type.getDeclaringClass() != null) {
        return isPromised(type.getDeclaringClass());
      }
    } catch (NotFoundException e) {
      throw new IllegalStateException(e);
    }
    CtClass info = type.getClassPool().getOrNull(type.getPackageName() + ".package-info");
    return info == null || !info.hasAnnotation(Internal.class);
  }

  private static JApiCmpArchive compiled(String source) throws IOException {
    return compiled("", source);
  }

  private static JApiCmpArchive compiled(String packageMark, String source) throws IOException {
    Path classes = Files.createTempDirectory(folder, "sample");
    String header = "package sample; import " + Internal.class.getName() + ";";
    Path file = Files.writeString(classes.resolve("Server.java"), header + source);
    Path info = Files.writeString(classes.resolve("package-info.java"), packageMark + " " + header);
    String classPath = ROOT + "/core/environment/target/classes";
    run("javac", "-proc:none", "-cp", classPath, "-d", "" + classes, "" + file, "" + info);
    return jar(classes);
  }

  private static JApiCmpArchive jar(Path classes) throws IOException {
    Path jar = Files.createTempFile(folder, "classes", ".jar");
    run("jar", "c0f", jar.toString(), "-C", classes.toString(), ".");
    return new JApiCmpArchive(jar.toFile(), "n.a.");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private static JApiCmpArchive unzipped(Path kept) throws IOException {
    Path jar = folder.resolve(kept.getFileName().toString().replace(".gz", ""));
    try (InputStream in = new GZIPInputStream(Files.newInputStream(kept))) {
      Files.copy(in, jar);
    }
    return new JApiCmpArchive(jar.toFile(), "n.a.");
  }

  private static List<Path> list(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.sorted().toList();
    }
  }
}
