package io.barnabas.conformance.release;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class HiddenFailuresTest {
  private static final Path ROOT = Path.of("../..");

  /**
   * Modules exempt from the handler check. Their failures reach the application or the terminal,
   * where any exception type may be expected.
   */
  private static final List<String> CLIENTS = List.of("client/library", "app/cli", "adapters");

  @Test
  void noShippedClassHidesAFailureInAStage() throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> classes = shippedClasses();
    for (Path file : classes) {
      boolean isClient = CLIENTS.stream().anyMatch(it -> file.startsWith(ROOT.resolve(it)));
      HiddenFailures.in(ClassFile.of().parse(file)).stream()
          .filter(it -> !isClient || it.endsWith(HiddenFailures.DISCARDED))
          .forEach(found::add);
    }
    assertThat(classes).hasSizeGreaterThan(2_000);
    assertThat(found).isEmpty();
  }

  @Test
  void eachWayToHideOneIsFound() throws IOException {
    assertThat(findingsIn(Careless.class))
        .hasSize(7)
        .filteredOn(it -> it.endsWith(HiddenFailures.DISCARDED))
        .hasSize(4);
    assertThat(findingsIn(Careful.class)).isEmpty();
  }

  private static List<Path> shippedClasses() throws IOException {
    List<Path> classes = new ArrayList<>();
    for (String layer : Artifacts.FOLDERS) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(layer))) {
        files
            .filter(it -> it.toString().matches(".*/target/classes/.*\\.class"))
            .filter(it -> !it.toString().matches(".*/environment/(Stages|Tasks?)[$.].*"))
            .forEach(classes::add);
      }
    }
    return classes;
  }

  private static List<String> findingsIn(Class<?> type) throws IOException {
    try (InputStream bytes =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return HiddenFailures.in(ClassFile.of().parse(bytes.readAllBytes()));
    }
  }

  static final class Careless {
    List<CompletionStage<String>> hide(CompletionStage<String> stage) {
      stage.thenRun(() -> {});
      CompletionStage<Void> _ = stage.thenRun(() -> {});
      List.of(stage).forEach(it -> it.thenRun(() -> {}));
      List.<Runnable>of(() -> {}).forEach(stage::thenRun);
      return List.of(
          stage.exceptionally(_ -> ""),
          stage.exceptionallyCompose(_ -> stage),
          stage.handle((_, _) -> ""));
    }

    private Careless() {}
  }

  static final class Careful {
    List<CompletionStage<String>> show(CompletionStage<String> stage) {
      Stages.runAfter(stage, () -> {});
      CompletionStage<String> kept = stage.exceptionally(recovery(_ -> ""));
      return List.of(kept, stage.handle(outcome((_, _) -> "")));
    }

    private Careful() {}
  }
}
