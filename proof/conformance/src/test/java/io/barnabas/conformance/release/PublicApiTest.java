package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the Java types that docs/public-api.md lists. {@code -Dapi.record=COMMIT} saves this
 * build's signatures as those of the latest release.
 */
class PublicApiTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path RELEASED = Path.of("src/test/resources/released");

  private PublicTypes types;
  private KeepApi api;

  @BeforeEach
  void readTheList() throws IOException {
    types = PublicTypes.of(ROOT.resolve("docs/public-api.md"));
    api = new KeepApi(ROOT, types);
  }

  @Test
  void programsOfThePreviousReleaseStillCompileAndLink(@TempDir Path folder) throws IOException {
    Path released = RELEASED.resolve("api-" + PreviousRelease.name() + ".jar");
    String commit = System.getProperty("api.record");
    if (commit != null) {
      assertThat(commit).as("see build/previous-release").isEqualTo(PreviousRelease.name());
      assertThat(released).doesNotExist();
      api.ofRelease(released);
    }

    assertThat(ApiComparison.of(released, api.ofCandidate(folder.resolve("current.jar"))).breaks())
        .as("see \"Keeping the public API\" in CONTRIBUTING.md")
        .isEmpty();
  }

  @Test
  void everyListedTypeExists() throws IOException {
    assertThat(api.classes())
        .map(it -> it.thisClass().asInternalName().replace('/', '.'))
        .containsAll(types.names());
  }

  @Test
  void signaturesNameOnlyListedTypes() throws IOException {
    assertThat(api.leaks()).as("list the type, or mark the method @Internal").isEmpty();
  }

  @Test
  void theExamplesAndTheUsersPagesShowOnlyListedTypes() throws IOException {
    List<Path> shown;
    try (Stream<Path> examples = Files.walk(ROOT.resolve("examples"));
        Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      shown =
          Stream.concat(examples, pages)
              .filter(it -> it.toString().matches(".*\\.(java|md)"))
              .filter(it -> !it.toString().matches(".*/(target|internals|decisions)/.*"))
              .toList();
    }

    assertThat(shown).hasSizeGreaterThan(50);
    for (Path file : shown) {
      // A name in a string is no use of the type.
      String text = Files.readString(file).replaceAll("\"io\\.barnabas\\.", "");
      assertThat(types.missingFrom(text))
          .as("%s", file)
          .allMatch(it -> it.startsWith("io.barnabas.examples."));
    }
  }
}
