package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.SELF;
import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the task that fails waiting reads on a leader whose follower never fetches. */
class FencingTasksTest {
  private static final String TASK = "leadership check";

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Replica replica =
      cluster.open(terms(new Assignment(SELF, 5, 1, List.of(1, 2), List.of(1, 2)), 1));
  private final PartitionLeader leader = Objects.requireNonNull(replica.leader());

  private CompletableFuture<?> read() {
    CompletableFuture<?> request = leader.confirmLeadership().toCompletableFuture();
    cluster.passMs(200);
    assertThat(request).isNotDone();
    return request;
  }

  private void plantDefect() {
    cluster.isOutOfTouch =
        () -> {
          throw new IllegalStateException("planted");
        };
  }

  private List<Trouble> troubles() {
    return cluster.process.shards().getFirst().supervisor().troubles();
  }

  private static void assertRefused(CompletableFuture<?> request) {
    assertThat(request).isCompletedExceptionally();
    assertThat(request.exceptionNow())
        .isInstanceOfSatisfying(
            RefusedException.class,
            it -> assertThat(it.error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
  }

  @Test
  void anUnexpectedExceptionIsReportedAndTheGuardContinues() {
    CompletableFuture<?> request = read();
    long reported = Defects.counts().getOrDefault(TASK, 0L);
    plantDefect();
    cluster.passMs(6_000);

    assertThat(request).isNotDone();
    assertThat(Defects.drain()).isNotEmpty().allMatch(it -> "planted".equals(it.getMessage()));
    assertThat(Defects.counts().getOrDefault(TASK, 0L)).isGreaterThan(reported);

    cluster.isOutOfTouch = () -> true;
    cluster.passMs(400);
    assertRefused(request);
  }

  @Test
  void theSupervisorNamesAGuardThatKeepsFailingUntilTheLeaderEnds() {
    CompletableFuture<?> request = read();
    plantDefect();
    cluster.passMs(31_000);
    assertThat(troubles()).extracting(Trouble::task).containsExactly(TASK);

    replica.apply(terms(new Assignment(2, 6, 2, List.of(1, 2), List.of(2)), 1));
    cluster.passMs(1_000);
    assertThat(request).isCompletedExceptionally();
    assertThat(troubles()).isEmpty();
    assertThat(Defects.drain()).isNotEmpty();
  }

  @Test
  void aGuardStartsAgainAfterAnIdleTime() {
    CompletableFuture<?> first = read();
    leader.release(new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, "released"));
    cluster.passMs(2_000);
    assertThat(first).isCompletedExceptionally();

    CompletableFuture<?> second = read();
    cluster.passMs(5_400);
    assertRefused(second);
  }

  @Test
  void aLeaderWithoutWaitingReadsHasNoTimer() {
    CompletableFuture<?> read = read();
    cluster.passMs(100);
    cluster.grant();
    cluster.passMs(1_000);

    assertThat(read).isCompleted();
    assertThat(cluster.world.step()).as("an event is due").isFalse();
  }
}
