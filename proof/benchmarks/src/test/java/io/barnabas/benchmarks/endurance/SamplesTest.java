package io.barnabas.benchmarks.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.benchmarks.endurance.Samples.Measure;
import io.barnabas.benchmarks.endurance.Samples.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SamplesTest {
  @TempDir Path folder;

  private List<String> verdict(IntToDoubleFunction heapMb) throws IOException {
    Samples samples = new Samples(folder.resolve("samples.csv"));
    for (int i = 0; i < 160; i++) {
      samples.add(i, Map.of(new Series("node 0", Measure.LIVE_HEAP_MB), heapMb.applyAsDouble(i)));
    }
    return samples.climbing();
  }

  @Test
  void aClimbFailsAndIsInTheFile() throws IOException {
    assertThat(verdict(i -> 25 + i * 0.05))
        .singleElement()
        .asString()
        .startsWith("node 0: LIVE_HEAP_MB rose");
    assertThat(Files.readAllLines(folder.resolve("samples.csv")))
        .hasSize(161)
        .endsWith("159,node 0,LIVE_HEAP_MB,32.95");
  }

  @Test
  void stairsAndALateClimbFail() throws IOException {
    assertThat(verdict(i -> Math.floorDiv(i, 30) * 3)).hasSize(1);
    assertThat(verdict(i -> Math.max(130, i))).hasSize(1);
  }

  @Test
  void aFlatSeriesPassesDespiteWarmUpNoiseAndSpikes() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    assertThat(verdict(_ -> 25)).isEmpty();
    assertThat(verdict(i -> Math.min(i, 80))).isEmpty();
    assertThat(verdict(_ -> 25 + random.nextDouble(5))).isEmpty();
    assertThat(verdict(i -> i > 156 ? 500 : 25)).isEmpty();
    assertThat(verdict(i -> 200 - i)).isEmpty();
  }

  @Test
  void aSawToothPassesInEveryPhase() {
    for (int period = 2; period <= 40; period++) {
      for (int phase = 0; phase < period; phase++) {
        double[] samples = new double[160];
        for (int i = 0; i < samples.length; i++) {
          samples[i] = 100.0 * ((i + phase) % period) / period;
        }
        assertThat(Trend.rise(samples)).as("period %d, phase %d", period, phase).isZero();
      }
    }
  }

  @Test
  void aSawToothFailsIfItsFloorOrItsTeethGrow() throws IOException {
    assertThat(verdict(i -> i % 13 + i * 0.15)).hasSize(1);
    assertThat(verdict(i -> (i % 13) * i * i / 1_000.0)).hasSize(1);
  }
}
