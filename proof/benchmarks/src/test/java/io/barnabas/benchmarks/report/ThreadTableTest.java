package io.barnabas.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThreadTableTest {
  @Test
  void showsTheMedianAndCeilingOfEachBusyThread() {
    ThreadTable table = new ThreadTable();
    for (double seconds : new double[] {0.9, 0.1, 0.25}) {
      table.add("fetch", "shard-0", seconds);
      table.add("fetch", "log-writer", 0);
    }

    assertThat(table.render())
        .contains("| fetch | shard-0 | 0.250 | 4.0 |")
        .doesNotContain("log-writer");
  }
}
