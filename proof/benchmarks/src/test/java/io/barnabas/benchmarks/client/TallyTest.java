package io.barnabas.benchmarks.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TallyTest {
  @Test
  void waitsForAllRecordsInAnyOrder() {
    assertThat(of(2).hasAllOf(of(1, 2))).isFalse();
    assertThat(of(2, 1).hasAllOf(of(1, 2))).isTrue();
  }

  @Test
  void findsALossBehindADuplicate() {
    assertThatIllegalStateException().isThrownBy(() -> of(1, 1).hasAllOf(of(1, 2)));
  }

  private static Tally of(long... times) {
    Tally tally = new Tally();
    LongStream.of(times).forEach(tally::add);
    return tally;
  }
}
