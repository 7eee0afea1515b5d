package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import io.barnabas.protocol.mirror.MirrorState;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a gap is stored before it is skipped. */
class MirrorGapTest extends MirrorFixture {
  private void loseTwoRecords() {
    source.append("b", "c");
    source.startOffset = source.endOffset;
  }

  private void resumeAfterAGap() {
    source.append("a");
    elect();
    enter(MirrorState.PAUSED);
    loseTwoRecords();
    source.append("d");
    enter(MirrorState.MIRRORING);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUnconfirmedGapIsNotSkippedAndTheNextLeaderCountsItOnce(boolean fails) {
    var healthy = gapResponse;
    gapResponse =
        () ->
            fails
                ? CompletableFuture.failedStage(new IOException("down"))
                : new CompletableFuture<>();
    resumeAfterAGap();
    cluster.passMs(10_000);
    assertThat(replica.log().logEndOffset()).isOne();
    assertThat(progress().problem()).contains("has not stored that gap");

    gapResponse = healthy;
    loseTwoRecords();
    elect();

    assertCopied(6);
    assertThat(storedGaps).isEqualTo(new Gaps(5, 1, 6));
  }

  @Test
  void aSlowControllerOnlyDelaysTheCopy() {
    gapResponse = () -> Stages.after(cluster.process.shards().getFirst(), 4_000);
    resumeAfterAGap();

    assertCopied(4);
    assertThat(storedGaps).isEqualTo(new Gaps(2, 1, 3));
  }

  @Test
  void recordsThatTheSourceDeletesWhileTheGapIsStoredAreStillCopied() {
    var healthy = gapResponse;
    gapResponse =
        () -> {
          source.startOffset = source.endOffset;
          return healthy.get();
        };
    resumeAfterAGap();

    assertCopied(4);
    assertThat(storedGaps).isEqualTo(new Gaps(2, 1, 3));
  }

  @Test
  void aFailoverWhileTheGapIsStoredAppendsNothing() {
    var response = new CompletableFuture<Void>();
    gapResponse = () -> response;
    source.append("a");
    elect();
    loseTwoRecords();
    for (int step = 0; step < 100 && storedGaps.equals(Gaps.NONE); step++) {
      cluster.passMs(50);
    }
    Stages.runAfter(
        Stages.after(cluster.process.shards().getFirst(), 100), () -> response.complete(null));
    enter(MirrorState.STOPPING);

    assertThat(progress().gaps()).isEqualTo(new Gaps(2, 1, 3));
    assertThat(replica.log().logEndOffset()).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFirstOffsetsAreAGapOnlyIfTheLeaderHadReachedTheSource(boolean hadReached) {
    enter(hadReached ? MirrorState.MIRRORING : MirrorState.PAUSED);
    enter(MirrorState.PAUSED);
    loseTwoRecords();
    enter(MirrorState.MIRRORING);

    assertCopied(2);
    assertThat(storedGaps).isEqualTo(hadReached ? new Gaps(2, 0, 2) : Gaps.NONE);
  }
}
