package io.barnabas.metadata.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.placement.Redundancy.Copies;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedundancyTest {
  private static final Set<Integer> THREE = Set.of(1, 2, 3);

  private static Redundancy with(List<Integer> replicas, List<Integer> inSync) {
    return new Redundancy(THREE, THREE, List.of(new Copies("t", 0, replicas, inSync)));
  }

  @Test
  void replicasAreWaitedForUnlessThereIsOnlyOne() {
    assertThat(with(List.of(1, 2), List.of(2)).lack())
        .contains("1 of 1 partitions are not in sync; t-0 has [2] of [1, 2]");
    assertThat(with(List.of(1, 2), List.of(2, 1)).lack()).isEmpty();
    assertThat(with(List.of(1), List.of()).lack()).isEmpty();
  }

  @Test
  void theMajorityIsKept() {
    Redundancy weakened = new Redundancy(THREE, Set.of(1, 2), List.of());
    assertThat(weakened.lack()).contains("node 3 has a vote and is out of touch");
    assertThat(Stream.of(1, 2, 3, 4).filter(weakened::needsVoteOf)).containsExactly(1, 2);
    assertThat(new Redundancy(THREE, THREE, List.of()).needsVoteOf(1)).isFalse();
    assertThat(new Redundancy(Set.of(1, 2), Set.of(1, 2), List.of()).needsVoteOf(1)).isTrue();
  }

  @Test
  void aTopicPausesThatHasNoReplicaToSpare() {
    Redundancy two = with(List.of(1, 2), List.of(1, 2));
    assertThat(two.topicsThatNeed(1, _ -> 2)).containsExactly("t");
    assertThat(two.topicsThatNeed(3, _ -> 2)).isEmpty();
    assertThat(two.topicsThatNeed(1, _ -> 1)).isEmpty();
  }
}
