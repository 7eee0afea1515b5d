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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the tasks that fail waiting requests on an isolated leader whose follower never fetches.
 */
class FencingTasksTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Replica replica =
      cluster.open(terms(new Assignment(SELF, 5, 1, List.of(1, 2), List.of(1, 2)), 1));
  private final PartitionLeader leader = Objects.requireNonNull(replica.leader());
  private int checks;

  enum Waiting {
    APPEND("leader isolation check"),
    READ("leadership check");

    private final String task;

    Waiting(String task) {
      this.task = task;
    }
  }

  private CompletableFuture<?> start(Waiting waiting) {
    CompletableFuture<?> request =
        switch (waiting) {
          case APPEND ->
              leader
                  .append(ScriptedCluster.batch(), Acknowledgement.of(RequiredAcks.ALL))
                  .toCompletableFuture();
          case READ -> leader.confirmLeadership().toCompletableFuture();
        };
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

  private void countChecks() {
    cluster.isOutOfTouch =
        () -> {
          checks++;
          return false;
        };
  }

  private List<Trouble> troubles() {
    return cluster.process.shards().getFirst().supervisor().troubles();
  }

  private static void assertRefused(CompletableFuture<?> request) {
    assertThat(request).isCompletedExceptionally();
    assertThat(request.exceptionNow())
        .hasMessage(LeaderIsolation.refusal().getMessage())
        .isInstanceOfSatisfying(
            RefusedException.class,
            it -> assertThat(it.error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
  }

  @ParameterizedTest
  @EnumSource
  void anUnexpectedExceptionIsReportedAndTheGuardContinues(Waiting waiting) {
    CompletableFuture<?> request = start(waiting);
    long reported = Defects.counts().getOrDefault(waiting.task, 0L);

    plantDefect();
    cluster.passMs(2_000);
    assertThat(request).isNotDone();
    assertThat(Defects.drain()).isNotEmpty().allMatch(it -> "planted".equals(it.getMessage()));
    assertThat(Defects.counts().getOrDefault(waiting.task, 0L)).isGreaterThan(reported);

    cluster.isOutOfTouch = () -> true;
    cluster.passMs(400);
    assertRefused(request);
  }

  @ParameterizedTest
  @EnumSource
  void theSupervisorNamesAGuardThatKeepsFailingUntilTheLeaderEnds(Waiting waiting) {
    CompletableFuture<?> request = start(waiting);

    plantDefect();
    cluster.passMs(31_000);
    assertThat(troubles()).extracting(Trouble::task).containsExactly(waiting.task);

    replica.apply(terms(new Assignment(2, 6, 2, List.of(1, 2), List.of(2)), 1));
    cluster.passMs(1_000);
    assertThat(request).isCompletedExceptionally();
    assertThat(troubles()).isEmpty();
    assertThat(Defects.drain()).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aGuardStartsAgainAfterAnIdleTime(Waiting waiting) {
    CompletableFuture<?> first = start(waiting);
    leader.release(new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, "released"));
    cluster.passMs(2_000);
    assertThat(first).isCompletedExceptionally();

    CompletableFuture<?> second = start(waiting);
    cluster.isOutOfTouch = () -> true;
    cluster.passMs(400);

    assertRefused(second);
  }

  @Test
  void aLeaderWithoutWaitingAppendsIsNotChecked() {
    CompletableFuture<?> append = start(Waiting.APPEND);
    var _ = leader.read(ScriptedCluster.from(1, 5, 5), Reading.AS_STORED, Reader.follower(2, 200));
    cluster.passMs(1_000);
    assertThat(append).isCompleted();

    countChecks();
    cluster.passMs(10_000);

    assertThat(checks).isZero();
  }

  @Test
  void aLeaderWithoutWaitingReadsHasNoTimer() {
    CompletableFuture<?> read = start(Waiting.READ);
    cluster.passMs(100);
    cluster.grant();
    cluster.passMs(1_000);

    assertThat(read).isCompleted();
    assertThat(cluster.world.step()).as("an event is due").isFalse();
  }

  @Test
  void aLeaderWithASaturatedDiskWaitsAsLongAsKafka() {
    cluster.hasSlowWrites = true;
    cluster.isOutOfTouch = () -> true;
    CompletableFuture<?> append = start(Waiting.APPEND);
    cluster.passMs(8_000);
    assertThat(append).isNotDone();
    cluster.passMs(2_000);
    assertRefused(append);
  }
}
