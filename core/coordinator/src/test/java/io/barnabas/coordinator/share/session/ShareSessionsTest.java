package io.barnabas.coordinator.share.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.coordinator.share.session.ShareSessions.Member;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareSessionsTest {
  private static final Member A = new Member("group", "a");
  private static final Member B = new Member("group", "b");

  private static List<Partition> partitions(int count) {
    return IntStream.range(0, count)
        .mapToObj(index -> new Partition(new Uuid(1, 2), index))
        .toList();
  }

  @Test
  void theLimitHoldsForAllShardsTogetherUntilAConnectionEnds() {
    AtomicInteger slots = new AtomicInteger(1);
    ShareSessions one = new ShareSessions(slots, StateMemory.fixed(10_000));
    ShareSessions other = new ShareSessions(slots, StateMemory.fixed(10_000));
    one.fetch(A, 0, 7, partitions(2), List.of());
    one.fetch(A, 0, 8, partitions(2), List.of());

    assertThat(one.disconnect(7)).isEmpty();
    assertThatThrownBy(() -> other.fetch(B, 0, 9, partitions(1), List.of()))
        .hasMessageContaining("group.share.max.share.sessions");
    assertThat(one.disconnect(8)).isEqualTo(Map.of(A, partitions(2)));
    assertThat(other.fetch(B, 0, 9, partitions(1), List.of()).all()).hasSize(1);
  }

  @Test
  void aSessionThatOutgrowsTheMemoryEndsAndGivesItBack() {
    ShareSessions sessions = new ShareSessions(new AtomicInteger(1), StateMemory.fixed(2_000));
    sessions.fetch(A, 0, 1, partitions(10), List.of());

    assertThatThrownBy(() -> sessions.fetch(A, 1, 1, partitions(100), List.of()))
        .hasMessageContaining("memory");

    assertThat(sessions.fetch(B, 0, 2, partitions(10), List.of()).all()).hasSize(10);
  }

  @Test
  void eachPartitionIsReadFirstInItsTurn() {
    ShareSessions sessions = new ShareSessions(new AtomicInteger(1), StateMemory.fixed(2_000));

    assertThat(
            IntStream.range(0, 3)
                .mapToObj(
                    epoch ->
                        sessions.fetch(A, epoch, 1, partitions(3), List.of()).all().getFirst()))
        .containsExactlyElementsOf(partitions(3));
  }

  /** KAFKA-21344. */
  @Test
  void acknowledgementsBetweenFetchesStarveNoPartition() {
    ShareSessions sessions = new ShareSessions(new AtomicInteger(1), StateMemory.fixed(2_000));
    Partition first = sessions.fetch(A, 0, 1, partitions(2), List.of()).all().getFirst();
    sessions.acknowledge(A, 1, 1);

    assertThat(sessions.fetch(A, 2, 1, List.of(), List.of()).all().getFirst()).isNotEqualTo(first);
  }
}
