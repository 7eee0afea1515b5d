package io.barnabas.mirror.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.MirrorLinkMetrics;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorMetricsTest {
  private static MirrorProgress behind(int lag, Phase phase, String problem) {
    return new MirrorProgress(
        "t", 0, 0, phase, 0, 0, lag, 0, lag * 10L, 0, 0, problem, MirrorProgress.Gaps.NONE);
  }

  @Test
  void pausedPartitionsHaveNoLagAndFailedOnesAreNotRetried() {
    List<MirrorProgress> led =
        List.of(
            behind(900, Phase.PAUSED, "stale"),
            behind(5, Phase.FAILED, "gap"),
            behind(7, Phase.COPYING, ""),
            behind(-1, Phase.CHECKING, "denied"));
    List<LinkReport> reports =
        List.of(new LinkReport("other", 1, -1, "refused", List.of("a"), List.of(), List.of()));

    assertThat(MirrorMetrics.figures("old", led, reports))
        .isEqualTo(
            new MirrorLinkMetrics(
                "old",
                new MirrorLinkMetrics.Partitions(4, 1, 1),
                12,
                70,
                0,
                "t-0: gap",
                "t-0: denied"));
    assertThat(MirrorMetrics.figures("other", List.of(), reports))
        .isEqualTo(
            new MirrorLinkMetrics(
                "other", new MirrorLinkMetrics.Partitions(0, 0, 0), 0, 0, 1, "", "refused"));
  }
}
