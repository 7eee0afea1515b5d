package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.environment.ObjectStoreException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the start of a node that has a bucket but no metadata. */
class WipedNodeTest {
  private final BackedUpNode node = new BackedUpNode();

  private void backUpAndWipe() throws IOException {
    node.start().topics.create("t", 1);
    node.fill("t", 3);
    node.awaitBackup();
    node.lose(SimulatedBroker.LOG_DIR);
    node.broker.runForMs(1_000);
  }

  private void assertServes() {
    node.start().topics.create("new", 1);
    node.fill("new", 1);
    node.awaitBackup();
    assertThat(node.read("new", 0)).hasSize(1);
  }

  @Test
  void besideItsBackupEveryStartIsRefusedAndTheRestoreHasAllRecords() throws IOException {
    backUpAndWipe();
    var before = node.bucket.content();

    for (int start = 0; start < 2; start++) {
      assertThat(node.broker.failedStart())
          .hasMessageContainingAll("barnabas restore", "remote.storage.url");
      node.broker.crash();
    }

    assertThat(node.bucket.content()).isEqualTo(before);
    assertThat(node.restore().start().read("t", 0)).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000_000_000L, Long.MAX_VALUE})
  void anOutageOfTheStoreDoesNotPassForAnEmptyBucket(long outageNs) throws IOException {
    backUpAndWipe();
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, outageNs);

    assertThat(node.broker.failedStart()).hasMessageContaining("barnabas restore");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000_000_000L})
  void aFirstStartWithAnEmptyBucketServesAndBacksUp(long outageNs) {
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, outageNs);

    assertServes();
    assertThat(node.troubles()).isEmpty();
  }

  @Test
  void aDeliberateFreshStartTakesAnotherPrefix() throws IOException {
    backUpAndWipe();
    node.broker.failedStart();
    node.broker.crash();
    node.keys("").forEach(node.bucket::remove);

    assertServes();
    assertThat(node.troubles()).isEmpty();
  }

  @Test
  void aDeliberateStartWithoutBackupLeavesTheBucketAlone() throws IOException {
    backUpAndWipe();
    var before = node.bucket.content();
    node.broker.set("remote.backup.enable", "false");

    assertServes();
    assertThat(node.bucket.content()).isEqualTo(before);
  }

  @Test
  void aNodeWithTopicsServesThemBesideAnotherClustersBackup() throws IOException {
    backUpAndWipe();
    node.broker.set("remote.backup.enable", "false");
    assertServes();
    node.broker.set("remote.backup.enable", "true").crash();

    assertThat(node.start().read("new", 0)).hasSize(1);
    assertThat(node.troubles()).singleElement().asString().contains("belongs to another cluster");
  }

  @Test
  void aNodeWithoutTopicsRestartsBesideItsOwnBackupAlsoWhileTheStoreIsDown() {
    node.start().awaitBackup();
    node.broker.crash();
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);

    assertServes();
  }
}
