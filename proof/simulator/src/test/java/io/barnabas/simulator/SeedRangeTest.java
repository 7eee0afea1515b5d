package io.barnabas.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedRangeTest {
  private static final Simulation ODD_SEEDS_FAIL =
      seed -> {
        if (seed % 2 == 1) {
          throw new Violation("odd");
        }
        return new Simulation.Outcome(seed, "");
      };

  private final List<String> report = new ArrayList<>();

  @Test
  void seedsBehindAFailureAreNotReported() {
    assertThatThrownBy(() -> new SeedRange(4, 100).run("T", ODD_SEEDS_FAIL, false, report::add))
        .hasMessageContaining("--seed 5 T");
    assertThat(report).endsWith("T: ran seeds 4 to 5: 1 held, 1 failed");
  }

  @Test
  void keepingGoingReportsEveryFailureAndStillFails() {
    assertThatThrownBy(() -> new SeedRange(4, 5).run("T", ODD_SEEDS_FAIL, true, report::add))
        .hasMessageContaining("--seed 5 T");
    assertThat(report).hasSize(3).endsWith("T: ran seeds 4 to 8: 3 held, 2 failed");
    assertThat(report.get(1)).startsWith("T: seed 7 fails");
  }

  @Test
  void aRangeWithoutSeedsFails() {
    assertThatThrownBy(() -> new SeedRange(0, 0).run("T", ODD_SEEDS_FAIL))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new SeedRange(Long.MAX_VALUE, 2).run("T", ODD_SEEDS_FAIL))
        .isInstanceOf(ArithmeticException.class);
  }

  @Test
  void everySimulationHasTheMethodThatTheRunnerSelects() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      assertThat(files.filter(file -> file.toString().endsWith("SimulationTest.java")))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().contains("void everySeedHolds()"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"NoSuchTest", "PartitionHistoryTest", "--seeds 0", "--seeds 1e5", "--seed"})
  void theRunnerRefusesWhatWouldRunNothing(String arguments) throws Exception {
    Process runner = new ProcessBuilder(("./run " + arguments).split(" ")).start();
    assertThat(runner.errorReader().readLine()).startsWith("run: ");
    assertThat(runner.waitFor()).isEqualTo(2);
  }
}
