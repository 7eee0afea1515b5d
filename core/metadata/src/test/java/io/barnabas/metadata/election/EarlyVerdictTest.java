package io.barnabas.metadata.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyVerdictTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # remainder | lasted | leader | peers | healthy | can spare | verdict
          TWO         | false  | false  | 2     | 2       | true      | LEAVE
          TWO         | false  | true   | 2     | 2       | true      | WAIT
          TWO         | true   | true   | 2     | 2       | true      | HAND_OVER
          TWO         | true   | false  | 2     | 2       | false     | STAY
          TWO         | true   | false  | 4     | 2       | true      | STAY
          TWO         | false  | false  | 4     | 3       | true      | LEAVE
          MINIMUM     | false  | false  | 1     | 1       | true      | LEAVE
          MINIMUM     | false  | true   | 1     | 1       | true      | WAIT
          MINIMUM     | true   | true   | 1     | 1       | true      | HAND_OVER
          MINIMUM     | true   | true   | 2     | 1       | true      | STAY
          MINIMUM     | true   | true   | 2     | 2       | false     | STAY
          ONE         | true   | true   | 2     | 1       | true      | LEAVE
          ONE         | true   | true   | 2     | 0       | false     | STAY
          """)
  void onADisk(
      Remainder remainder,
      boolean hasLasted,
      boolean isLeader,
      int peers,
      int healthy,
      boolean canSpare,
      EarlyVerdict verdict) {
    assertThat(EarlyVerdict.onDisk(remainder, hasLasted, isLeader, peers, healthy, canSpare))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # replicas | in sync | cut | cut in sync | minimum | verdict
          3          | 3       | 0   | 0           | 2       | STAY
          3          | 3       | 1   | 1           | 2       | LEAVE
          3          | 3       | 1   | 1           | 3       | STAY
          3          | 3       | 2   | 2           | 2       | HAND_OVER
          3          | 2       | 1   | 0           | 2       | STAY
          3          | 2       | 1   | 1           | 1       | STAY
          3          | 2       | 2   | 1           | 2       | HAND_OVER
          3          | 1       | 2   | 0           | 1       | STAY
          2          | 2       | 1   | 1           | 1       | STAY
          4          | 4       | 2   | 2           | 2       | STAY
          5          | 5       | 2   | 2           | 3       | LEAVE
          5          | 5       | 3   | 3           | 2       | STAY
          5          | 5       | 4   | 4           | 3       | HAND_OVER
          """)
  void onACut(int replicas, int inSync, int cut, int cutInSync, int minimum, EarlyVerdict verdict) {
    assertThat(EarlyVerdict.onCut(replicas, inSync, cut, cutInSync, minimum)).isEqualTo(verdict);
  }
}
