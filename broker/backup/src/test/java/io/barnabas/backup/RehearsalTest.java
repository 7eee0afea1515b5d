package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.ClusterRestore.Mode;
import io.barnabas.simulated.SimulatedObjectStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RehearsalTest {
  private final BackedUpNode node = new BackedUpNode();

  @Test
  void itReadsAllRecordsAndWritesNothing() {
    node.start().createTopic("t", true);
    node.fill("t", 9);
    node.awaitBackup();
    node.broker.crash();
    node.broker.runForMs(1_000);
    Set<SimulatedObjectStore.Request> kinds = new HashSet<>();
    node.bucket.observe((kind, _) -> kinds.add(kind));

    node.plan(Mode.REHEARSAL);

    assertThat(node.report).contains("Read 9 records of 1 topics.");
    assertThat(kinds)
        .containsOnly(SimulatedObjectStore.Request.GET, SimulatedObjectStore.Request.LIST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1000", "300000", "86400000"})
  void aRestoreLeavesTheBucketToAnIdleOwnerThatIsAlive(String lagMs) {
    node.broker.set("remote.backup.max.lag.ms", lagMs);
    node.start().awaitBackup();

    for (int attempt = 0; attempt < 3; attempt++) {
      assertThatThrownBy(() -> node.plan(Mode.RESTORE))
          .hasMessageContainingAll("is running", "--rehearse", "--take-over");
    }
    assertThat(node.keys("owner/")).doesNotContain("owner/2");
  }

  @Test
  void pointsThatStayPartialFailItAndTheRestoreOfADeletedTopic() {
    node.start().topics.create("t", 1);
    node.fill("t", 1);
    node.awaitBackup();
    node.configure("", "remote.log.manager.copy.max.bytes.per.second", "1");
    node.put("t", "k", "v".repeat(10_000));
    node.awaitBackup();
    node.fill("t", 1);
    node.awaitMerge();

    assertThatThrownBy(() -> node.plan(Mode.REHEARSAL)).hasMessageContainingAll("is behind", "t-0");
    node.topics.delete("t");
    node.awaitBackup();
    assertThatThrownBy(() -> node.prepare("t")).hasMessageContaining("--allow-gaps");
  }

  /** The restore rolls the catalog back past records that by now exist only in remote storage. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOwnerUndoesATakeOver(boolean isTiered) throws IOException {
    node.start().createTopic("t", isTiered);
    node.fill("t", 5);
    node.awaitBackup();
    node.chooseNow();
    node.fill("t", 20);
    node.awaitBackup();
    node.plan(Mode.TAKE_OVER);
    // Pretend that the other cluster has added a partition.
    for (String key : node.keys("topics/t-")) {
      node.await(
          node.store().put(key.replace("/0/", "/1/"), node.bucket.content(key).orElseThrow()));
    }
    node.fill("t", 5);
    node.awaitMerge();
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .contains("remote.storage.owner.generation=3");

    node.configure("", "remote.storage.owner.generation", "3");
    node.broker.runForMs(3 * BackedUpNode.WINDOW_MS);

    assertThat(node.troubles()).isEmpty();
    assertThat(node.read("t", 0)).hasSize(30);
    assertThat(node.keys("topics/t-")).noneMatch(it -> it.contains("/1/data/"));
    node.choice = RestorePoints.Choice.NEWEST;
    assertThat(node.restore().start().read("t", 0)).hasSize(30);
  }
}
