package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorCommand.Begin;
import io.barnabas.protocol.mirror.MirrorCommand.Begun;
import io.barnabas.protocol.mirror.MirrorCommand.Change;
import io.barnabas.protocol.mirror.MirrorCommand.Configure;
import io.barnabas.protocol.mirror.MirrorCommand.Cut;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorCommand.Ends;
import io.barnabas.protocol.mirror.MirrorCommand.Grow;
import io.barnabas.protocol.mirror.MirrorCommand.NoteGaps;
import io.barnabas.protocol.mirror.MirrorCommand.Promote;
import io.barnabas.protocol.mirror.MirrorCommand.Seal;
import io.barnabas.protocol.mirror.MirrorCommand.Seen;
import io.barnabas.protocol.mirror.MirrorCommand.Stop;
import io.barnabas.protocol.mirror.MirrorCommand.TopicCut;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorTopicCommandsTest extends MirrorFixture {
  private static Change all(Action action) {
    return new Change(action, List.of());
  }

  private static MirrorPartition.End end(int partition) {
    return new MirrorPartition.End(Long.MAX_VALUE - partition, Long.MAX_VALUE, partition);
  }

  private Seal seal(int epoch) {
    int count = orders().topic().partitions().size();
    return new Seal(
        List.of(
            new Ends(
                orders().seen(),
                IntStream.range(0, count).mapToObj(MirrorTopicCommandsTest::end).toList(),
                Collections.nCopies(count, epoch))));
  }

  private Cut cut(long sourceRevision, Map<Integer, Long> offsets) {
    return new Cut(List.of(new TopicCut(orders().seen(), new Uuid(5, 6), sourceRevision, offsets)));
  }

  private void failOver() {
    run(all(Action.FAILOVER));
    run(seal(0));
    run(new Promote(List.of(orders().seen())));
  }

  private String grow() {
    return cluster
        .run(
            new Command.CreatePartitions(
                new CreatePartitionsRequest()
                    .topics(
                        List.of(
                            new CreatePartitionsRequest.CreatePartitionsTopic()
                                .name("orders")
                                .count(3)))))
        .results()
        .getFirst()
        .errorMessage();
  }

  @Test
  void aCutoverTakesEachStepInOrderAndItsEndsOutliveTheLink() {
    assertThat(grow()).contains("at its source");
    refused(new Promote(List.of(orders().seen())), "changed");
    run(all(Action.CUTOVER));
    run(new Stop(List.of(orders().seen())));
    refused(all(Action.CANCEL_CUTOVER), "it is STOPPING");
    refused(new Grow(orders().seen(), 3), "changed");
    refused(cut(0, Map.of(0, 0L)), "changed");
    refused(seal(1), "changed");
    run(seal(0));
    assertThat(orders().promotedMs()).isEqualTo(-1);
    run(new Promote(List.of(orders().seen())));
    refused(new Configure(orders().seen(), Map.of("retention.ms", "1"), List.of()), "changed");
    run(new Delete());
    assertThat(grow()).isNull();
    assertThat(orders().isFailover()).isFalse();
    assertThat(orders().promotedMs()).isGreaterThanOrEqualTo(orders().sinceMs());
    assertThat(orders().sourceClusterId()).isEqualTo("their id");
    assertThat(orders().partitions())
        .extracting(MirrorPartition::end)
        .containsExactly(end(0), end(1), MirrorPartition.End.NONE);
  }

  @Test
  void aLateCoordinatorChangesNothing() {
    run(all(Action.CUTOVER));
    Seen stale = orders().seen();
    run(all(Action.CANCEL_CUTOVER));
    run(all(Action.CUTOVER));
    refused(new Stop(List.of(stale)), "changed");
    run(new Begin(List.of(new Begun(stale, List.of(0)))));
    assertThat(orders().hasBegun(0)).isFalse();
  }

  @Test
  void aCommandAppliesToAllItsTopicsOrNone() {
    run(all(Action.PAUSE));
    mirror("ord", 1);
    refused(all(Action.CUTOVER), "orders: it is PAUSED");
    refused(new Change(Action.FAILOVER, List.of("ord", "typo")), "no topic typo");
    run(all(Action.RESUME));
    run(new Change(Action.CUTOVER, List.of("ord")));
    assertThat(MirrorTopic.all(image()))
        .extracting(MirrorTopic::state)
        .containsExactly(MirrorState.DRAINING, MirrorState.MIRRORING);
  }

  @Test
  void theCoordinatorIsBoundByTheRulesForTopics() {
    assertThat(mirror("__consumer_offsets", 1)).contains("internal");
    refused(new Configure(orders().seen(), orders().stored(), List.of()), "Unknown topic config");
    run(new Configure(orders().seen(), Map.of("retention.ms", "1"), List.of()));
    assertThat(image().configs(ConfigResource.ofTopic("orders")))
        .isEqualTo(Map.of("retention.ms", "1"));
  }

  @Test
  void aRecoveryRaisesOnlyTheEpochsOfItsPartitions() {
    run(new Begin(List.of(new Begun(orders().seen(), List.of(0, 1)))));
    refused(cut(0, Map.of(2, 0L)), "out of range");
    run(cut(0, Map.of(1, 0L)));
    assertThat(orders().topic().partitions())
        .extracting(PartitionImage::leaderEpoch)
        .containsExactly(0, 1);
    assertThat(orders().stored())
        .isEqualTo(
            Map.of(
                "barnabas.mirror.partitions.0",
                "1;0 -1 -1 0 0 1;",
                "barnabas.mirror.state",
                "old MIRRORING 2 AAAAAAAAAAUAAAAAAAAABg "
                    + orders().sinceMs()
                    + " false their+id"));
  }

  @Test
  void theLatestGapsStayUntilTheirPartitionIsCut() {
    Gaps first = Gaps.NONE.and(2, 4);
    Gaps second = first.and(7, 8);
    run(new NoteGaps(orders().seen(), Map.of(0, second, 1, first)));
    run(new NoteGaps(orders().seen(), Map.of(0, first)));
    refused(new NoteGaps(orders().seen(), Map.of(2, first)), "no partition 2");
    run(cut(0, Map.of(1, 0L)));
    run(all(Action.FAILOVER));
    assertThat(orders().gaps()).isEqualTo(Map.of("0", second));
  }

  @Test
  void aFailbackCutsEveryPartitionOfAPromotedTopic() {
    failOver();
    assertThat(orders().isFailover()).isTrue();
    refused(cut(8, Map.of(0, 5L)), "changed");
    run(cut(8, Map.of(0, 5L, 1, 7L)));
    assertThat(orders().revision()).isEqualTo(9);
    assertThat(orders().promotedMs()).isEqualTo(-1);
    assertThat(orders().partition(1))
        .isEqualTo(
            new MirrorPartition(false, MirrorPartition.End.NONE, new MirrorPartition.Cut(7, 1)));
  }

  @Test
  void tenThousandEndsSurviveASnapshotAndARescue() {
    run(new Grow(orders().seen(), 10_000));
    failOver();
    cluster.simulation.await(() -> cluster.store.writeSnapshot(image()));
    cluster.crashAndReopen();
    MirrorTopic rescued =
        MirrorTopic.of(new MetadataCopy(image(), 1).rescued().image(), "orders").orElseThrow();
    assertThat(IntStream.range(0, 10_000))
        .allMatch(it -> rescued.partition(it).end().equals(end(it)));
  }
}
