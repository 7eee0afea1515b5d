package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.MAX_LAG_MS;
import static io.barnabas.replication.ScriptedCluster.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.Subscription.Advice;
import io.barnabas.replication.fetch.FetchContext;
import io.barnabas.replication.fetch.FetchSessionRequest;
import io.barnabas.replication.fetch.FetchSessions;
import io.barnabas.replication.fetch.PartitionNews;
import io.barnabas.replication.fetch.SessionPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A leader and the session of its follower, broker 2. */
class SubscriptionTest {
  private static final int EPOCH = 5;
  private static final Reader FOLLOWER = Reader.follower(2, 200);
  private static final PartitionNews NOTHING = new PartitionNews(false, false, false, 0, 0);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Shard shard = cluster.replicaWorld().shard();
  private final FetchSessions sessions =
      new FetchSessions(shard.clock(), shard.randomness(), 1, Long.MAX_VALUE);
  private final PartitionLeader leader =
      cluster
          .open(
              ScriptedCluster.terms(
                  new Assignment(SELF, EPOCH, 1, List.of(1, 2), List.of(1, 2)), 1))
          .leader();
  private final List<FetchPartition> all =
      IntStream.range(0, 100)
          .mapToObj(
              it -> new FetchPartition(new FetchKey(Uuid.ZERO, "t", it), EPOCH, 0, -1, 0, 1024))
          .toList();
  private int sessionId;

  /** Fetches, and returns the partitions that were read. Only partition 0 has a replica. */
  private List<Integer> fetch(int epoch, Object conditions) {
    var request =
        new FetchSessionRequest(sessionId, epoch, false, epoch > 0 ? List.of() : all, List.of());
    FetchContext context = sessions.begin(request, this, true);
    assertThat(context.error()).isEqualTo(ErrorCode.NONE);
    sessionId = context.sessionId();
    context.assume(conditions);
    List<SessionPartition> due = context.takeDue();
    for (SessionPartition it : due) {
      boolean isIdle = true;
      if (it.wanted().key().partition() == 0) {
        cluster.await(leader.read(it.wanted(), Reading.AS_STORED, FOLLOWER));
        isIdle =
            leader.subscribe(context.subscribe(it, shard), it.wanted(), FOLLOWER) == Advice.WAIT;
      }
      context.tells(it, NOTHING, 0, isIdle);
    }
    context.end(true);
    return due.stream().map(it -> it.wanted().key().partition()).toList();
  }

  private void append() {
    cluster.await(leader.append(ScriptedCluster.batch(), Acknowledgement.of(RequiredAcks.LEADER)));
  }

  @Test
  void onlyPartitionsWithNewsAreReadUntilTheConditionsChange() {
    assertThat(fetch(0, "")).hasSize(100);
    assertThat(fetch(1, "")).isEmpty();
    append();
    assertThat(fetch(2, "")).containsExactly(0);
    assertThat(fetch(3, "other ACLs")).hasSize(100);
  }

  @Test
  void aConnectionWithoutASessionGetsAnImplicitOne() {
    assertThat(fetch(-1, "")).hasSize(100);
    append();
    assertThat(fetch(-1, "")).containsExactly(0);
    assertThat(sessionId).isZero();
    assertThat(sessions.size()).isZero();
    sessions.disconnect(this);
    assertThat(fetch(-1, "")).hasSize(100);
  }

  @Test
  void anIdleFollowerStaysInSyncByItsSession() {
    fetch(0, "");
    cluster.passMs(2L * MAX_LAG_MS);
    assertThat(fetch(1, "")).isEmpty();
    append();
    leader.dropLateReplicas();
    assertThat(cluster.proposals).isEmpty();
  }

  @Test
  void aSilentSessionKeepsNobodyInSync() {
    fetch(0, "");
    cluster.passMs(2L * MAX_LAG_MS);
    append();
    leader.dropLateReplicas();
    assertThat(cluster.lastProposed()).containsExactly(SELF);
  }

  @Test
  void aFollowerPushesOutAConsumerWhoseWaitEnds() {
    FetchContext consumer =
        sessions.begin(new FetchSessionRequest(0, 0, false, all, List.of()), null, false);
    List<Boolean> currentWhenWoken = new ArrayList<>();
    consumer.awaitNews(() -> currentWhenWoken.add(consumer.isCurrent()));
    fetch(0, "");
    assertThat(sessionId).isPositive();
    assertThat(currentWhenWoken).containsExactly(false);
  }

  private FetchContext begin(int epoch) {
    var request =
        new FetchSessionRequest(sessionId, epoch, false, List.of(all.getLast()), List.of());
    return sessions.begin(request, this, true);
  }

  @Test
  void aBusyPartitionsHighWatermarkWaitsForItsNextRecordsOrARecheck() {
    fetch(0, "");
    for (int epoch = 1; epoch <= 2; epoch++) {
      FetchContext context = begin(epoch);
      SessionPartition partition = context.takeDue().getFirst();
      context.tells(partition, new PartitionNews(false, true, false, 0, 0), 0, true);
      if (epoch == 2) {
        assertThat(context.postpones(partition, new PartitionNews(false, false, false, 2, 1)))
            .as("a new log start offset")
            .isFalse();
        var committed = new PartitionNews(false, false, false, 2, 0);
        assertThat(context.postpones(partition, committed)).isTrue();
        assertThat(context.takeDue()).isEmpty();
        cluster.passMs(100);
        assertThat(context.takeDue()).containsExactly(partition);
        assertThat(context.postpones(partition, committed)).isFalse();
      }
      context.end(true);
    }
  }
}
