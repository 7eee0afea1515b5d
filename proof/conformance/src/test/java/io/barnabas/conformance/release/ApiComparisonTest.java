package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that deliberate API breaks in small sample checkouts are detected. */
class ApiComparisonTest {
  private static final PublicTypes TYPES = new PublicTypes(Set.of("sample.Server"));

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
      module("core/barnabas-client", "", "public class Server {" + members + "}");
    }

    void module(String path, String dependency, String source) throws IOException {
      module(path, dependency, source, "21");
    }

    /** Creates and compiles a module whose artifact id is its folder name. */
    void module(String path, String dependency, String source, String java) throws IOException {
      Path module = root.resolve(path);
      Path classes = Files.createDirectories(module.resolve("target/classes"));
      Files.writeString(
          module.resolve("pom.xml"),
          "<project><artifactId>%s</artifactId><dependencies>%s</dependencies></project>"
              .formatted(module.getFileName(), dependency));
      String header = "package sample; import " + Internal.class.getName() + ";";
      Path file = Files.writeString(module.resolve("Server.java"), header + source);
      String[] arguments = {
        "-proc:none",
        "--release",
        java,
        "-cp",
        "../../client/library/target/classes",
        "-d",
        "" + classes,
        "" + file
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
        new KeepApi(old.root(), TYPES).ofRelease(folder.resolve("old.jar")),
        new KeepApi(current.root(), TYPES).ofCandidate(folder.resolve("current.jar")));
  }

  private List<String> breaks() throws IOException {
    return comparison().breaks().stream().map(it -> it.replace("sample.Server$", "")).toList();
  }

  private static String on(String artifact, String more) {
    return "<dependency><groupId>io.barnabas</groupId><artifactId>%s</artifactId>%s</dependency>"
        .formatted(artifact, more);
  }

  @Test
  void changedSignaturesAreNoticed() throws IOException {
    old.server(
        """
        public void start(String name) {}
        public static class Gone {}
        public static class Closed {}
        @Internal public void neverPromised() {}
        public interface Open {}
        public interface Unchanged { @Internal void run(); }
        public static class Generic { public java.util.List<String> all() { return null; } }
        """);
    current.server(
        """
        public void start(CharSequence name) {}
        public static class Closed { private Closed() {} }
        public static class Added {}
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
        .anyMatch(it -> it.startsWith("Closed "))
        .noneMatch(it -> it.contains("neverPromised") || it.startsWith("Unchanged"));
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
        record NeverPromised(int a) {}
        """);
    current.server(
        """
        public record Grown(int a, int b) { public Grown(int a) { this(a, 0); } }
        public record Swapped(int b, int a) {}
        public record Retyped(java.util.List<Long> a) {}
        public static final class NoRecord {}
        public record Renamed(int b) { public int a() { return b; } }
        record NeverPromised(long a) {}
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
        enum NeverPromised { A }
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
        enum NeverPromised { A, B }
        public sealed interface Grown {
          record A() implements Grown {}
          record B() implements Grown {}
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
    current.module("core/barnabas-client", on("b", ""), "");
    current.module("core/b", on("c", terms), "");
    current.module("core/c", "", "public class Server {}");

    assertThat(breaks())
        .isEqualTo(isPassedOn ? List.of() : List.of("barnabas-client lost classes that are in c"));
  }

  @Test
  void aDroppedDependencyAndARenamedArtifactAreNoticed() throws IOException {
    old.server("");
    old.module("io/barnabas-test", on("barnabas-client", ""), "");
    old.module("io/barnabas-kafka-clients", on("barnabas-client", ""), "");
    current.server("");
    current.module("io/barnabas-test", "", "");
    current.module("io/after", on("barnabas-client", ""), "");

    assertThat(breaks())
        .containsExactly(
            "barnabas-kafka-clients lost classes that are in barnabas-client",
            "barnabas-test lost classes that are in barnabas-client");
  }

  @Test
  void aLaterJavaIsNoticed() throws IOException {
    old.server("");
    current.module("core/barnabas-client", "", "public class Server {}", "25");

    assertThat(breaks()).contains("sample.Server needs a later Java");
  }

  @Test
  void onlyListedTypesAreCompared() throws IOException {
    old.module("core/barnabas-client", "", "public class Server {}");
    current.module("core/barnabas-client", "", "");
    PublicTypes none = new PublicTypes(Set.of());

    assertThat(breaks()).contains("sample.Server CLASS_REMOVED");
    assertThat(
            ApiComparison.of(
                    new KeepApi(old.root(), none).ofRelease(folder.resolve("old.jar")),
                    new KeepApi(current.root(), none).ofCandidate(folder.resolve("current.jar")))
                .breaks())
        .isEmpty();
  }

  @Test
  void anUnlistedTypeInASignatureIsNoticed() throws IOException {
    current.server(
        """
        public java.util.List<io.barnabas.client.Cluster> all() { return null; }
        @Internal public io.barnabas.client.Cluster marked() { return null; }
        io.barnabas.client.Cluster hidden() { return null; }
        """);

    assertThat(new KeepApi(current.root(), TYPES).leaks())
        .singleElement()
        .asString()
        .startsWith("sample/Server all(");
  }
}
