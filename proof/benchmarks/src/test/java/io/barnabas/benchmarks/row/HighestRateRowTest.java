package io.barnabas.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HighestRateRowTest {
  @Test
  void comesWithinAnEighthOfTheLimitThoughEachFirstTrialStalls() throws IOException {
    for (int limit : new int[] {1_300, 19_999, 20_000, 333_000}) {
      Set<Integer> tried = new HashSet<>();
      assertThat(HighestRateRow.search(20_000, rate -> !tried.add(rate) && rate <= limit))
          .isBetween(limit * 7 / 8, limit);
    }
  }

  @Test
  void givesZeroIfNoRateHolds() throws IOException {
    assertThat(HighestRateRow.search(20_000, _ -> false)).isZero();
  }
}
