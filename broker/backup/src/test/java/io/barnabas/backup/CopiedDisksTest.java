package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that starts from a stale copy of its disk and uses the original node's bucket. */
@Tag("slow")
class CopiedDisksTest {
  private final BackedUpNode node = new BackedUpNode();

  private void begin(boolean isTiered) {
    begin(isTiered, "100");
  }

  private void begin(boolean isTiered, String localBytes) {
    node.start()
        .topics
        .create(
            "t",
            1,
            Map.of(
                "remote.storage.enable",
                "" + isTiered,
                "local.retention.bytes",
                localBytes,
                "index.interval.bytes",
                "0",
                "segment.index.bytes",
                "24"));
    node.fill("t", 5);
    node.awaitBackup();
  }

  private Map<Path, byte[]> snapshot() throws IOException {
    Map<Path, byte[]> files = new TreeMap<>();
    for (Path file : node.broker.volume().fileSizes().keySet()) {
      files.put(file, node.broker.volume().content(file));
    }
    return files;
  }

  private void startFrom(Map<Path, byte[]> files) throws IOException {
    node.broker.crash();
    SimulatedVolume volume = node.broker.volume();
    volume.restart();
    volume.deleteRecursively(SimulatedBroker.LOG_DIR);
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      volume.createDirectoriesDurably(file.getKey().getParent());
      volume.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
    }
    node.start();
  }

  private void restart() {
    node.broker.crash();
    node.start();
  }

  private void goOn() {
    node.topics.create("newer", 1);
    node.fill("newer", 1);
    node.fill("t", 5);
    node.awaitBackup();
  }

  private void assertRefused(Map<Path, byte[]> copy) throws IOException {
    node.broker.crash();
    node.broker.runForMs(100); // lets in-flight requests reach the bucket
    var before = node.bucket.content();
    // The copy must stay fenced through a store outage, the passing of time, and restarts.
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, 3_000_000_000L);
    startFrom(copy);
    for (int run = 0; run < 2; run++) {
      node.put("t", "of", "the copy");
      node.broker.runForMs(2 * BackedUpNode.GRACE_MS);
      restart();
    }
    assertThat(node.bucket.content()).isEqualTo(before);
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .contains("old copy", "remote.storage.owner.generation=" + node.keys("owner/").size());
  }

  private String set(String name, String value) {
    var change =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 4)
            .resourceName("")
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value)));
    IncrementalAlterConfigsResponse response =
        node.client.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(change)));
    node.broker.runForMs(2 * BackedUpNode.LAG_MS);
    return response.responses().getFirst().errorMessage();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileBackupChangesNothingAndTheOriginalGoesOn(boolean isTiered) throws IOException {
    begin(isTiered);
    node.broker.stop();
    var copy = snapshot();
    restart();
    goOn();
    var original = snapshot();

    assertRefused(copy);
    assertThat(node.read("t", 0)).hasSize(7);

    startFrom(original);
    node.fill("t", 1);
    node.awaitBackup();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.restore().start().read("t", 0)).hasSize(11);
  }

  @Test
  void aSnapshotIsOldAfterAMinuteWithRecordsThoughNothingWasUploaded() throws IOException {
    node.broker.set("remote.backup.enable", "false");
    begin(true);
    node.broker.runForMs(100_000);
    var copy = snapshot();
    List<String> uploaded = node.keys("topics/");
    node.fill("t", 1);
    node.broker.runForMs(60_000);
    assertThat(node.keys("topics/")).isEqualTo(uploaded);
    assertRefused(copy);
  }

  @Test
  void aSnapshotOfAnIdleNodeGrowsOldWithoutNewCopiesOfTheMetadata() throws IOException {
    begin(false);
    var copy = snapshot();
    String last = node.keys("metadata/").getLast();
    node.broker.runForMs(30_000);
    assertThat(node.keys("metadata/")).containsExactly(last);
    assertRefused(copy);
  }

  @Test
  void withoutBackupThatTakesTenMinutes() throws IOException {
    node.broker.set("remote.backup.enable", "false");
    begin(true);
    node.broker.runForMs(100_000);
    var copy = snapshot();
    node.broker.runForMs(660_000);
    assertRefused(copy);
  }

  /**
   * The original and the copy have written different records at the same offsets, in the same
   * leader epoch.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperatorCanGiveTheBucketToTheCopy(boolean isTiered) throws IOException {
    begin(isTiered);
    var copy = snapshot();
    for (int run = 0; run < 5; run++) {
      restart();
      node.fill("t", 2);
    }
    goOn();
    var original = snapshot();
    assertRefused(copy);
    Map<Long, String> records = node.read("t", 0);

    assertThat(set("remote.storage.owner.sequence", "99")).contains("is set by the cluster");
    set("remote.storage.owner.generation", "7");
    assertThat(node.troubles()).singleElement().asString().contains("generation is 7");
    set("remote.storage.owner.generation", "2");

    assertThat(node.troubles()).isEmpty();
    assertThat(node.read("t", 0)).isEqualTo(records);
    node.create(node.prepare("newer"));
    assertThat(node.read("newer", 0)).hasSize(1);
    node.awaitBackup();
    assertRefused(original);
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  /** The original has run longer than the copy that took over the bucket. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "2"})
  void onlyANewGenerationTakesTheBucketBack(String generation) throws IOException {
    begin(false);
    var copy = snapshot();
    for (int run = 0; run < 5; run++) {
      restart();
    }
    goOn();
    var original = snapshot();
    Map<Long, String> records = node.read("t", 0);
    startFrom(copy);
    node.put("t", "of", "the copy");
    set("remote.storage.owner.generation", "2");

    startFrom(original);
    var before = node.bucket.content();
    set("remote.storage.owner.generation", generation);
    assertThat(node.troubles()).singleElement().asString().contains("generation=3");
    assertThat(node.bucket.content()).isEqualTo(before);

    set("remote.storage.owner.generation", "3");
    assertThat(node.troubles()).isEmpty();
    assertThat(node.read("t", 0)).isEqualTo(records);
  }

  /** The copy has replaced records that the original's checkpoint covers, in the same epoch. */
  @Test
  void anOriginalThatTakesTheBucketBackUploadsItsOwnRecordsAgain() throws IOException {
    begin(true, "-2");
    var copy = snapshot();
    restart();
    goOn();
    var original = snapshot();
    startFrom(copy);
    node.put("t", "of", "the copy");
    set("remote.storage.owner.generation", "2");

    startFrom(original);
    node.fill("t", 1);
    Map<Long, String> records = node.read("t", 0);
    set("remote.storage.owner.generation", "3");
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  @Test
  void noCrashMakesANodeLookLikeItsCopy() {
    begin(true);
    node.bucket.misbehave(100);
    for (int ms = 0; ms < 400; ms += 10) {
      node.broker.crash();
      node.broker.start();
      node.broker.runForMs(ms);
    }
    node.bucket.calm();
    node.broker.runForMs(15_000);
    restart();
    goOn();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.keys("sequence/")).hasSize(2);
  }

  @Test
  void aBucketWithoutASequenceNumberGetsOne() throws IOException {
    begin(true);
    var copy = snapshot();
    node.keys("sequence/").forEach(node.bucket::remove);
    restart();
    goOn();
    assertThat(node.troubles()).isEmpty();
    assertRefused(copy);
  }

  @Test
  void importedMetadataKeepsTheBucket() throws IOException {
    begin(true);
    node.broker.crash();
    SimulatedVolume volume = node.broker.volume();
    volume.restart();
    MetadataCopy rescued =
        MetadataCopy.read(volume, SimulatedBroker.LOG_DIR, node.image.clusterId()).rescued();
    Path folder = SimulatedBroker.LOG_DIR.resolve("__cluster_metadata-0");
    volume.deleteRecursively(folder);
    volume.createDirectoriesDurably(folder);
    new InitialVoters("CONTROLLER", List.of())
        .writeAgreed(volume, folder, rescued.image(), rescued.epoch());
    node.start();
    goOn();
    assertThat(node.restore().start().read("t", 0)).hasSize(10);
  }
}
