package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a verification tells a partition that has lost all its objects from a new one. */
@Tag("slow")
class AbsentPartitionTest {
  private final BackedUpNode node = new BackedUpNode();

  private void begin(boolean isTiered, boolean hasBackup) {
    node.broker
        .set("remote.backup.enable", "" + hasBackup)
        .set("remote.log.manager.task.interval.ms", "500");
    node.start().createTopic("t", isTiered);
    node.createTopic("empty", isTiered);
    node.createTopic("small", isTiered);
    node.fill("t", 9);
    node.fill("small", 1);
    node.awaitMerge();
    assertThat(node.problems()).isEmpty();
  }

  private void assertLossIsFound() {
    node.broker.crash();
    node.keys("topics/t-").forEach(node.bucket::remove);
    assertThat(node.problems()).isNotEmpty().allMatch(it -> it.startsWith("t-0 "));
  }

  @ParameterizedTest
  @CsvSource({"true,false", "true,true", "false,true"})
  void onlyThePartitionThatHadObjectsIsReported(boolean isTiered, boolean hasBackup) {
    begin(isTiered, hasBackup);
    assertLossIsFound();
  }

  @Test
  void anIdlePartitionOfAnEarlierReleaseIsCoveredAfterTheUpgrade() {
    begin(true, false);
    node.broker.crash();
    node.keys("tiered/").forEach(node.bucket::remove);
    assertThat(node.problems()).isEmpty();
    node.start().awaitBackup();
    assertLossIsFound();
  }

  @Test
  void expiredRecordsAndDeletedTopicsAreNoLoss() {
    begin(true, false);
    node.deleteRecords("t", 9);
    node.awaitBackup();
    assertThat(node.keys("topics/t-")).noneMatch(it -> it.endsWith(".log"));
    assertThat(node.problems()).isEmpty();
    node.topics.delete("t");
    node.topics.delete("empty");
    node.broker.runForMs(2 * BackedUpNode.GRACE_MS);
    assertThat(node.problems()).isEmpty();
    assertThat(node.keys("tiered/")).singleElement().asString().contains("small");
  }
}
