package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that deliberate API breaks in small sample checkouts are detected. */
class ApiComparisonTest {
  @TempDir Path folder;
  private Checkout old;
  private Checkout current;

  private record Checkout(Path root) {
    static Checkout in(Path root) throws IOException {
      for (String layer : Artifacts.FOLDERS) {
        Files.createDirectories(root.resolve(layer));
      }
      return new Checkout(root);
    }

    void server(String members) throws IOException {
      module("core/a", "", "public class Server {" + members + "}");
    }

    void module(String path, String dependency, String source) throws IOException {
      module(path, dependency, source, "", "21");
    }

    /** Creates and compiles a module whose artifact id is its folder name. */
    void module(String path, String dependency, String source, String packageMark, String java)
        throws IOException {
      Path module = root.resolve(path);
      Path classes = Files.createDirectories(module.resolve("target/classes"));
      Files.writeString(
          module.resolve("pom.xml"),
          "<project><artifactId>%s</artifactId><dependencies>%s</dependencies></project>"
              .formatted(module.getFileName(), dependency));
      String header = "package sample; import " + Internal.class.getName() + ";";
      Path file = Files.writeString(module.resolve("Server.java"), header + source);
      Path info =
          Files.writeString(module.resolve("package-info.java"), packageMark + " " + header);
      String[] arguments = {
        "-proc:none",
        "--release",
        java,
        "-cp",
        "../../core/environment/target/classes",
        "-d",
        "" + classes,
        "" + file,
        "" + info
      };
      assertThat(
              ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
          .isZero();
    }
  }

  @BeforeEach
  void makeCheckouts() throws IOException {
    old = Checkout.in(folder.resolve("old"));
    current = Checkout.in(folder.resolve("current"));
  }

  private ApiComparison comparison() throws IOException {
    return ApiComparison.of(
        KeepApi.ofRelease(old.root(), folder.resolve("old.jar.gz")),
        KeepApi.ofCandidate(current.root(), folder.resolve("current.jar.gz")),
        folder);
  }

  private List<String> breaks() throws IOException {
    return comparison().breaks().stream().map(it -> it.replace("sample.Server$", "")).toList();
  }

  private static String on(String artifact, String more) {
    return "<dependency><groupId>io.barnabas</groupId><artifactId>%s</artifactId>%s</dependency>"
        .formatted(artifact, more);
  }

  @Test
  void changedSignaturesAndNewPublicTypesAreNoticed() throws IOException {
    old.server(
        """
        public void start(String name) {}
        public static class Gone {}
        public static class MarkedLate {}
        @Internal public static class NeverPromised {}
        public interface Open {}
        public interface Unchanged { @Internal void run(); }
        public static class Generic { public java.util.List<String> all() { return null; } }
        """);
    current.server(
        """
        public void start(CharSequence name) {}
        @Internal public static class MarkedLate { private MarkedLate() {} }
        public static class Added {}
        @Internal public static class Marked { public static class Inner {} }
        static class Hidden { public static class Inner {} }
        public interface Open { @Internal void run(); }
        public interface Unchanged { @Internal void run(); }
        public static class Generic { public java.util.List<Long> all() { return null; } }
        """);

    assertThat(breaks())
        .contains(
            "sample.Server METHOD_REMOVED start(java.lang.String)",
            "Gone CLASS_REMOVED",
            "Open METHOD_ADDED_TO_INTERFACE run()",
            "Generic METHOD_RETURN_TYPE_GENERICS_CHANGED all()")
        .anyMatch(it -> it.startsWith("MarkedLate "))
        .noneMatch(it -> it.startsWith("NeverPromised") || it.startsWith("Unchanged"));
    assertThat(comparison().addedPromises()).containsExactly("sample.Server$Added");
  }

  @Test
  void theMarkOfAPackageCoversItsTypes() throws IOException {
    old.module("core/a", "", "class Server {}");
    current.server("");
    assertThat(comparison().addedPromises()).containsExactly("sample.Server");

    current.module("core/a", "", "public class Server {}", "@Internal", "21");
    assertThat(comparison().addedPromises()).isEmpty();
  }

  @Test
  void changedRecordComponentsAreNoticed() throws IOException {
    old.server(
        """
        public record Grown(int a) {}
        public record Swapped(int a, int b) {}
        public record Retyped(java.util.List<String> a) {}
        public record NoRecord(int a) {}
        public record Renamed(int a) {}
        @Internal public record NeverPromised(int a) {}
        """);
    current.server(
        """
        public record Grown(int a, int b) { public Grown(int a) { this(a, 0); } }
        public record Swapped(int b, int a) {}
        public record Retyped(java.util.List<Long> a) {}
        public static final class NoRecord {}
        public record Renamed(int b) { public int a() { return b; } }
        @Internal public record NeverPromised(long a) {}
        """);

    assertThat(breaks())
        .filteredOn(it -> it.endsWith(" has other components"))
        .map(it -> it.substring(0, it.indexOf(' ')))
        .containsExactlyInAnyOrder("Grown", "Swapped", "Retyped", "NoRecord");
  }

  @Test
  void whatEndsAnExhaustiveSwitchIsNoticed() throws IOException {
    old.server(
        """
        public enum Color { RED }
        @Internal public enum NeverPromised { A }
        public sealed interface Grown { record A() implements Grown {} }
        public sealed interface Opened { record A() implements Opened {} }
        public interface Closed { record A() implements Closed {} }
        public sealed interface Grouped { record A() implements Grouped {} }
        public sealed interface Opaque {}
        record Secret() implements Opaque {}
        """);
    current.server(
        """
        public enum Color { RED, BLUE }
        @Internal public enum NeverPromised { A, B }
        public sealed interface Grown {
          record A() implements Grown {}
          @Internal record B() implements Grown {}
        }
        record Hidden() implements Grown {}
        public interface Opened { record A() implements Opened {} }
        public sealed interface Closed { record A() implements Closed {} }
        public sealed interface Grouped { record A() implements Between {} }
        sealed interface Between extends Grouped {}
        public sealed interface Opaque {}
        record Secret() implements Opaque {}
        record OtherSecret() implements Opaque {}
        """);

    assertThat(breaks())
        .containsExactlyInAnyOrder(
            "Color gained BLUE",
            "Grown gained B",
            "Grown gained Hidden",
            "Opened gained any subtype",
            "Closed became sealed");
  }

  @Test
  void aSealedTypeMayGainMethodsButNotChangeThem() throws IOException {
    String shape = "public sealed interface Shape { %s } enum One implements Shape { A; %s }";
    old.server(shape.formatted("default void draw() {}", ""));
    current.server(
        shape.formatted(
            "default void draw() throws Exception {} void fill();", "public void fill() {}"));

    assertThat(breaks()).containsExactly("Shape METHOD_NOW_THROWS_CHECKED_EXCEPTION draw()");
  }

  @ParameterizedTest
  @CsvSource({
    "'', true",
    "<optional>true</optional>, false",
    "<scope>runtime</scope>, false",
    "<scope>provided</scope>, false"
  })
  void aClassMayMoveOnlyToAnArtifactThatIsPassedOn(String terms, boolean isPassedOn)
      throws IOException {
    old.server("");
    current.module("core/a", on("b", ""), "");
    current.module("core/b", on("c", terms), "");
    current.module("core/c", "", "public class Server {}");

    assertThat(breaks())
        .isEqualTo(isPassedOn ? List.of() : List.of("a lost classes that are in c"));
  }

  @Test
  void aDroppedDependencyAndARenamedArtifactAreNoticed() throws IOException {
    old.server("");
    old.module("io/user", on("a", ""), "");
    old.module("io/before", on("a", ""), "");
    current.server("");
    current.module("io/user", "", "");
    current.module("io/after", on("a", ""), "");

    assertThat(breaks())
        .containsExactly("before lost classes that are in a", "user lost classes that are in a");
  }

  @Test
  void theSimulatedEnvironmentIsCompared() throws IOException {
    old.module("proof/simulated-environment", "", "public class Server { public int seed; }");
    current.module("proof/simulated-environment", "", "public class Server {}");

    assertThat(breaks()).containsExactly("sample.Server FIELD_REMOVED seed");
  }

  @Test
  void aLaterJavaIsNoticed() throws IOException {
    old.server("");
    current.module("core/a", "", "public class Server {}", "", "25");

    assertThat(breaks()).contains("sample.Server needs a later Java");
  }
}
