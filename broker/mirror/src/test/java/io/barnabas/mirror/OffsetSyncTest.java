package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class OffsetSyncTest {
  /** These groups have their coordinators on different brokers. */
  private static final List<String> GROUPS = List.of("a", "b");

  private static final List<String> QUEUES = List.of("c", "d");

  private LinkedClusters both;

  private void start(Map<String, String> destination) {
    both = new LinkedClusters(Map.of(), destination);
    both.create("t", 10);
    commitAtSource(5);
    both.commit(both.source, "excluded", "t", 5);
    both.link("t", "mirror.groups.exclude=ex.*");
  }

  private void commitAtSource(long offset) {
    GROUPS.forEach(it -> both.commit(both.source, it, "t", offset));
    both.settle();
  }

  private List<Long> offsets() {
    return GROUPS.stream().map(it -> both.offset(it, "t")).toList();
  }

  @Test
  void offsetsFollowInBothDirectionsWithinTheLogAndWithoutEpoch() {
    start(Map.of());
    assertThat(both.coordinator(both.destination, "a"))
        .isNotSameAs(both.coordinator(both.destination, "b"));
    assertThat(both.committed("a", "t").committedLeaderEpoch()).isEqualTo(-1);
    assertThat(both.committed("a", "t").metadata()).isEqualTo("m");
    assertThat(both.offset("excluded", "t")).isEqualTo(-1);
    commitAtSource(12);
    assertThat(offsets()).containsOnly(10L);
    both.produce("t", 5);
    both.settle();
    assertThat(offsets()).containsOnly(12L);
    commitAtSource(1);
    assertThat(offsets()).containsOnly(1L);
  }

  @Test
  void aGroupThatHasReadFurtherHereIsLeftAloneThroughACutover() {
    start(Map.of());
    assertThat(both.offset("a", "t")).isEqualTo(5);
    both.commit(both.destination, "a", "t", 9);
    commitAtSource(6);
    assertThat(both.differences()).singleElement().asString().startsWith("REMARK group a");
    both.change(MirrorCommand.Action.CUTOVER);
    both.awaitPromoted("t");

    assertThat(offsets()).containsExactly(9L, 6L);
    both.assertListed("group a: it has committed higher");
  }

  /** Of two commits the later record wins, even if the earlier one's transaction ends after it. */
  @ParameterizedTest
  @CsvSource({"true, 9", "false, 6"})
  void aCopyWaitsForAnOpenTransactionThatHasReadFurther(boolean commits, long expected) {
    start(Map.of());
    var producer = both.beginCommit("a", "t", 9);
    commitAtSource(6);
    both.assertListed("group a: an open transaction");
    assertThat(both.report().alerts()).isEmpty();

    producer.end(commits);
    both.settle();

    assertThat(offsets()).containsExactly(expected, 6L);
  }

  @Test
  void aCutoverWaitsForAnOpenTransactionThatHoldsBackACopy() {
    start(Map.of());
    var producer = both.beginCommit("a", "t", 9);
    both.commit(both.source, "a", "t", 6);
    both.change(MirrorCommand.Action.CUTOVER);
    both.settle();

    producer.end(false);
    both.awaitPromoted("t");

    assertThat(offsets()).containsExactly(6L, 5L);
  }

  @Test
  void aGroupWhoseFirstCopyIsHeldBackSkipsNothingAfterAFailoverAndAnAbort() {
    start(Map.of());
    var producer = both.beginCommit("c", "t", 9);
    both.commit(both.source, "c", "t", 6);
    both.settle();
    both.assertListed("group c: an open transaction");

    both.change(MirrorCommand.Action.FAILOVER);
    both.awaitPromoted("t");
    producer.end(false);

    assertThat(both.offset("c", "t")).isZero();
  }

  @Test
  void copiesGoWithTheSourcesAndExpireOnlyAfterThePromotion() {
    start(Map.of("offsets.retention.minutes", "1", "offsets.retention.check.interval.ms", "5000"));
    both.deleteGroup(both.source, "b");
    both.restartCoordinator();
    both.settle();
    assertThat(offsets()).containsExactly(5L, -1L);

    both.killSource();
    both.passMs(90_000);
    assertThat(offsets()).containsExactly(5L, -1L);

    both.change(MirrorCommand.Action.FAILOVER);
    both.passMs(50_000);
    assertThat(offsets()).containsExactly(5L, -1L);
    both.passMs(30_000);
    assertThat(offsets()).containsOnly(-1L);
  }

  @Test
  void aCopyIsRefusedWhenItIsLateOrNotFromABroker() {
    start(LinkedClusters.AUTHORIZER);
    OffsetCommitRequest copy = OffsetCopies.tagged(both.commitOf("a", "t", 8), LinkedClusters.LINK);
    copy.topics().getFirst().topicId(both.mirror("t").topic().id());
    WireClient coordinator = both.coordinator(both.destination, "a");
    both.change(MirrorCommand.Action.FAILOVER);
    both.settle();
    assertThat(LinkedClusters.error(coordinator.ask(10, copy)))
        .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID);
    assertThat(offsets()).containsOnly(5L);
    // The controller has to ignore the ACL, or the brokers could not fetch it.
    Map<String, String> lenient = new HashMap<>(LinkedClusters.AUTHORIZER);
    lenient.put("super.users", "User:ANONYMOUS");
    both.cluster.kill(SimulatedCluster.CONTROLLER);
    both.cluster.start(SimulatedCluster.CONTROLLER, lenient);
    // This ACL also blocks the followers, so the coordinator can neither commit nor serve reads.
    both.addAcls(both.destination, "DENY User:* CLUSTER_ACTION CLUSTER kafka-cluster");
    both.settle();
    assertThat(LinkedClusters.error(coordinator.ask(10, copy)))
        .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
  }

  private void startSharesAtSource(long offset) {
    QUEUES.forEach(it -> both.setShareStart(both.source, it, "t", offset));
    both.settle();
  }

  private List<Long> shareStarts() {
    return QUEUES.stream().map(both::shareStart).toList();
  }

  @Test
  void shareGroupsFollowWithinTheLogAndSurviveAFailover() {
    start(Map.of());
    startSharesAtSource(12);
    assertThat(shareStarts()).containsOnly(10L);
    both.restartCoordinator();
    both.settle();
    startSharesAtSource(4);
    assertThat(shareStarts()).containsOnly(4L);
    assertThat(both.report().notCopied()).isEmpty();
    assertThat(both.differences()).isEmpty();

    both.killSource();
    both.change(MirrorCommand.Action.FAILOVER);
    both.awaitPromoted("t");
    assertThat(shareStarts()).containsOnly(4L);
  }

  /** Uses enough groups that one sync takes longer than the topic's deletion. */
  @Test
  void shareStartsStayIfTheTopicIsDeletedAtTheSourceDuringARound() {
    start(Map.of());
    List<String> queues = IntStream.range(100, 400).mapToObj(it -> "q" + it).toList();
    queues.forEach(it -> both.setShareStart(both.source, it, "t", 4));
    both.settle();
    both.setShareStart(both.source, queues.getFirst(), "t", 5);
    both.cluster.await(() -> both.shareStart(queues.getFirst()) == 5);

    new Topics(both.source).delete("t");
    both.settle();

    assertThat(both.shareStart(queues.getLast())).isEqualTo(4);
  }

  @Test
  void aShareGroupThatIsFurtherHereIsListedAndADeletedOneLosesItsCopy() {
    start(Map.of());
    startSharesAtSource(4);
    both.setShareStart(both.destination, "c", "t", 9);
    both.deleteGroup(both.source, "d");
    both.settle();

    assertThat(shareStarts()).containsExactly(9L, -1L);
    assertThat(both.report().notCopied())
        .singleElement()
        .asString()
        .startsWith("share group c: in t-0 it begins at offset 4 at the source and at offset 9")
        .endsWith("After a failover, reset it instead");
  }

  @Test
  void aShareGroupThatWasNeverCopiedIsListedWhileItsPartitionHasFailed() {
    start(Map.of());
    new Topics(both.source).delete("t");
    both.create("t", 10);
    startSharesAtSource(4);

    assertThat(shareStarts()).containsOnly(-1L);
    assertThat(both.report().notCopied()).anyMatch(it -> it.toString().startsWith("share group c"));
  }

  @Test
  void shareStartsThatCannotBeStoredHereAreAProblem() {
    start(
        Map.of(
            "share.coordinator.state.topic.replication.factor",
            "1",
            "default.replication.factor",
            "2"));
    IntStream.range(0, 10).forEach(it -> both.setShareStart(both.source, "q" + it, "t", 4));
    both.settle();
    assertThat(both.report().problem()).isEmpty();

    both.cluster.kill(2);
    both.passMs(300_000);

    assertThat(both.report().problem()).startsWith("offsets of share group");
  }
}
