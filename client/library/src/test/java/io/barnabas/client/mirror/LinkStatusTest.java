package io.barnabas.client.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.mirror.MirrorPace.Estimate;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkStatusTest {
  /** The source ends at 1,000, and each offset has ten bytes. */
  private static MirrorProgress at(int partition, int epoch, long offset, String problem) {
    return new MirrorProgress(
        "t",
        partition,
        epoch,
        Phase.COPYING,
        0,
        offset,
        1000,
        0,
        0,
        10 * offset,
        0,
        problem,
        MirrorProgress.Gaps.NONE);
  }

  private static LinkStatus status(
      int partitions, long reportedRevision, MirrorProgress... progress) {
    var all =
        new MirrorDescription(
            List.of(new LinkDescription("old", 2, Map.of(), List.of(), "id", List.of())),
            List.of(
                new MirrorTopicDescription(
                    "t",
                    Uuid.ZERO,
                    "old",
                    MirrorState.MIRRORING,
                    1,
                    "id",
                    Uuid.ZERO,
                    0,
                    false,
                    Collections.nCopies(partitions, MirrorPartition.NEW))),
            List.of(progress),
            List.of(
                new LinkReport("old", reportedRevision, 1, "", List.of(), List.of(), List.of())));
    return LinkStatus.of(all, List.of(all), List.of()).get(0);
  }

  @Test
  void aDeposedLeaderDoesNotCount() {
    LinkStatus status = status(1, 2, at(0, 5, 999, ""), at(0, 4, 10, "cut off"));
    assertThat(status.lag()).isOne();
    assertThat(status.topics().get(0).copiedPercent()).isEqualTo(99);
    assertThat(status.problems()).isEmpty();
  }

  @Test
  void aPartitionWithoutAReportIsNotCaughtUp() {
    LinkStatus status = status(2, 2, at(0, 0, 1000, ""));
    assertThat(status.lag()).isNegative();
    assertThat(status.problems()).containsExactly("t: no leader reports for 1 of its partitions");
  }

  @Test
  void aCopyThatLostItsSourceIsNotCaughtUp() {
    LinkStatus status = status(2, 2, at(0, 0, 1000, "refused"), at(1, 0, 1000, "refused"));
    assertThat(status.lag()).isNegative();
    assertThat(status.problems()).containsExactly("t-0 and 1 more: refused");
  }

  @Test
  void aReportOfEarlierSettingsProvesNothing() {
    assertThat(status(1, 1, at(0, 0, 1000, "")).problems())
        .containsExactly("the link's coordinator has not reported yet");
  }

  @Test
  void theTimeLeftFollowsTheLagAndBeginsAnewAfterAnElection() {
    MirrorPace pace = new MirrorPace();
    assertThat(pace.add(status(1, 2, at(0, 0, 0, "")), 0)).isEqualTo(new Estimate(-1, -1));
    assertThat(pace.add(status(1, 2, at(0, 0, 200, "")), 2000)).isEqualTo(new Estimate(1000, 8000));
    assertThat(pace.add(status(1, 2, at(0, 0, 200, "")), 31_000)).isEqualTo(new Estimate(0, -1));
    assertThat(pace.add(status(1, 2, at(0, 1, 300, "")), 33_000)).isEqualTo(new Estimate(-1, -1));
  }
}
