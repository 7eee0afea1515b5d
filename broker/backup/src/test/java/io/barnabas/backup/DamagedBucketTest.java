package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.ClusterRestore.Mode;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Packs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DamagedBucketTest {
  private final BackedUpNode node = new BackedUpNode().start();

  /**
   * Backs up five records: offsets 0 to 2 in one remote segment each, and 3 and 4 in one pack each.
   */
  private Map<Long, String> backUp() {
    node.topics.create("t", 1);
    for (int i = 0; i < 5; i++) {
      node.put("t", "k", "record " + i);
      node.broker.runForMs(BackedUpNode.LAG_MS + (i < 3 ? BackedUpNode.WINDOW_MS : 0));
    }
    return node.read("t", 0);
  }

  private String key(String kind) {
    return switch (kind) {
      case "log" -> node.keysWith("record 1").getLast();
      case "manifest" -> key("log").replace(".log", ".manifest");
      case "catalog" -> node.keys("topics/").getFirst();
      case "pack" -> node.keysWith("record 3").getLast();
      default -> node.keys(kind).getLast();
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "manifest", "catalog", "pack", "metadata/", "backup/points/"})
  void theBrokerUploadsALostObjectAgain(String kind) throws IOException {
    var records = backUp();
    node.bucket.remove(key(kind));
    node.awaitBackup();

    assertThat(node.problems()).isEmpty();
    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "manifest", "catalog", "pack", "metadata/"})
  void theBrokerUploadsACorruptObjectAgain(String kind) throws IOException {
    var records = backUp();
    node.bucket.corrupt(key(kind));
    node.awaitBackup();
    node.awaitBackup();

    assertThat(node.restore().start().read("t", 0)).isEqualTo(records);
  }

  /** The read-back may have just passed the object, so the point must outlast a whole round. */
  @ParameterizedTest
  @ValueSource(ints = {2, 6, 10})
  void aCorruptObjectIsFoundBehindManyOthersAndEarlierPointsHeal(int corrupt) throws IOException {
    int objects = 12;
    int windowMs = (objects + 1) * BackedUpNode.LAG_MS;
    BackedUpNode patient = new BackedUpNode();
    patient.broker.set("remote.backup.retention.ms", "" + windowMs);
    patient.start().topics.create("t", 1);
    for (int i = 0; i < objects; i++) {
      patient.put("t", "k", "x".repeat(600_000));
      patient.put("t", "k", "x".repeat(600_000) + "record " + i);
      patient.awaitBackup();
    }
    patient.chooseNow();
    patient.bucket.corrupt(patient.keysWith("record " + corrupt).getLast());
    patient.broker.runForMs(windowMs - 1_000);

    assertThat(patient.restore().start().read("t", 0)).hasSize(2 * objects);
  }

  @ParameterizedTest
  @CsvSource({
    "log,1,true",
    "log,1,false",
    "pack,3,true",
    "pack,3,false",
    "manifest,,true",
    "catalog,,true",
    "catalog,,false"
  })
  void aRestoreRefusesOrSavesTheRestAndNamesTheGap(String kind, Long lost, boolean isMissing)
      throws IOException {
    var records = backUp();
    node.broker.crash();
    String key = key(kind);
    ByteBuffer changed = Frame.join(List.of(node.bucket.content(key).orElseThrow()));
    node.await(
        isMissing
            ? node.store().delete(key)
            : node.store().put(key, changed.put(changed.limit() - 3, (byte) '?')));

    for (Mode mode : Mode.values()) {
      assertThatThrownBy(() -> node.plan(mode)).hasMessageContainingAll(key, "t-0", "--allow-gaps");
    }
    assertThat(node.keys("owner/")).doesNotContain("owner/2");

    node.allowGaps().restore().start().put("t", "k", "next");
    records.keySet().removeIf(it -> it.equals(lost));
    records.put(5L, "k=next");
    assertThat(node.read("t", 0)).isEqualTo(records);
    assertThat(node.report)
        .filteredOn(it -> it.startsWith("Gap"))
        .isEqualTo(
            lost == null
                ? List.of()
                : List.of("Gap: t-0 lacks the offsets " + lost + " to " + lost));
    node.awaitBackup();
    assertThat(node.problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOnlyReplicaWithoutItsFolderWaitsForTheBucket(boolean isGivenUp) throws IOException {
    var records = backUp();
    node.broker.stop();
    node.bucket.corrupt(key(RestorePoint.FOLDER));
    node.broker.volume().deleteRecursively(SimulatedBroker.LOG_DIR.resolve("t-0"));
    node.broker.volume().syncDirectory(SimulatedBroker.LOG_DIR);
    node.bucket.refuse(ObjectStoreException.Reason.DENIED, Long.MAX_VALUE);
    for (int run = 0; run < 2; run++) {
      node.broker.crash();
      node.start().awaitMerge();
      assertThat(Topics.error(node.topics.produce("t", 0, Topics.batch(1))))
          .isNotEqualTo(ErrorCode.NONE);
    }

    if (isGivenUp) {
      node.configure("t", "unclean.leader.election.enable", "true");
    } else {
      node.bucket.calm();
    }
    node.awaitMerge();
    assertThat(node.read("t", 0)).isEqualTo(isGivenUp ? Map.of() : records);
  }

  @Test
  void recordsThatARestoreHasDroppedFillNoGap() throws IOException {
    node.topics.create("t", 1);
    node.fill("t", 1);
    node.awaitMerge();
    node.chooseNow();
    node.put("t", "k", "dropped");
    node.broker.runForMs(BackedUpNode.WINDOW_MS);
    assertThat(node.keysWith("dropped")).anyMatch(it -> it.endsWith(".log"));
    node.restore().start().put("t", "k", "record 1");
    node.awaitMerge();
    node.bucket.remove(key("log"));
    node.choice = RestorePoints.Choice.NEWEST;

    assertThat(node.allowGaps().restore().start().read("t", 0)).containsOnlyKeys(0L);
    assertThat(node.report).contains("Gap: t-0 lacks the offsets 1 to 1");
  }

  @Test
  void droppedRecordsDoNotReplaceASegmentThatIsLostWithItsManifest() throws IOException {
    node.topics.create("t", 1);
    putLarge("first");
    node.chooseNow();
    putLarge("dropped");
    node.restore().start();
    putLarge("record 1");
    node.broker.crash();
    node.bucket.remove(key("manifest"));
    node.bucket.remove(key("log"));
    node.choice = RestorePoints.Choice.NEWEST;

    assertThat(node.allowGaps().restore().start().read("t", 0)).containsOnlyKeys(0L, 1L);
    assertThat(node.report).contains("Gap: t-0 lacks the offsets 2 to 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "log manifest", "log catalog"})
  void recordsThatWereCutOffFillNoGap(String lost) throws IOException {
    node.topics.create("t", 1);
    putLarge("first");
    putLarge("record 1");
    putLarge("later");
    node.broker.crash();
    // An unclean election leaves the dropped records at the end of their object.
    String first = node.keysWith("first").getLast();
    ByteBuffer dropped = Topics.batch(1);
    RecordBatch.at(dropped, 0).assignOffset(2);
    node.await(
        node.store()
            .put(first, Frame.join(List.of(node.bucket.content(first).orElseThrow(), dropped))));
    Stream.of(lost.split(" ")).map(this::key).toList().forEach(node.bucket::remove);

    assertThat(node.allowGaps().restore().start().read("t", 0)).containsOnlyKeys(0L, 1L, 4L, 5L);
    assertThat(node.report).contains("Gap: t-0 lacks the offsets 2 to 3");
  }

  @Test
  void aSalvagedLogIsCalledUnprovenWhateverItsPolicyIsNow() throws IOException {
    node.topics.create("t", 1);
    putLarge("record 1");
    node.broker.crash();
    node.bucket.corrupt(key("log"));

    node.allowGaps().restore();

    assertThat(node.report).anyMatch(it -> it.startsWith("Unproven: t-0"));
  }

  /** Writes two records that are large enough to go straight into a remote segment. */
  private void putLarge(String text) {
    node.put("t", "k", text + "x".repeat(600_000));
    node.put("t", "k", text + "x".repeat(600_000));
    node.awaitBackup();
  }

  /** A batch's checksum does not cover its first 16 bytes: offset, length and leader epoch. */
  @ParameterizedTest
  @CsvSource({
    "0,7,1", "0,0,128", "1,7,1", "2,7,1", "2,7,2", "2,3,64", "2,12,64", "4,7,1", "4,12,64", "4,15,1"
  })
  void aSalvagedBatchWithAWrongHeaderIsMendedOrNamed(int batch, int at, int bit)
      throws IOException {
    node.topics.create("t", 1);
    IntStream.range(0, 5).forEach(it -> node.put("t", "k", "record " + it));
    node.awaitMerge();
    var records = node.read("t", 0);
    node.broker.crash();
    String key = key("log");
    ByteBuffer changed = Frame.join(List.of(node.bucket.content(key).orElseThrow()));
    int position = batch * changed.limit() / 5 + at;
    node.await(node.store().put(key, changed.put(position, (byte) (changed.get(position) ^ bit))));

    node.allowGaps().restore().start().awaitBackup();

    records.keySet().removeIf(it -> it == batch && at < 8);
    assertThat(node.read("t", 0)).isEqualTo(records);
    assertThat(node.report)
        .filteredOn(it -> it.startsWith("Gap"))
        .isEqualTo(
            at < 8
                ? List.of("Gap: t-0 lacks the offsets %d to %d".formatted(batch, batch))
                : List.of());
    assertThat(node.keys("topics/")).noneMatch(it -> it.endsWith(".diverged"));
  }

  @Test
  void aLostAbortMarkerExposesNoRecord() throws IOException {
    node.topics.create("t", 1);
    var producer = new TransactionalProducer(node.broker, "p");
    producer.write("t", 0);
    node.awaitBackup();
    producer.end(false);
    node.awaitBackup();
    String marker = node.keys(Packs.FOLDER).getLast();
    producer.write("t", 0);
    producer.end(true);
    node.awaitBackup();
    node.bucket.remove(marker);

    assertThat(node.allowGaps().restore().start().read("t", 0)).containsOnlyKeys(2L);
  }

  /**
   * Backs up each record and marker in its own pack, deletes one pack, and returns the offsets
   * visible after a restore.
   */
  private Set<Long> committedWithout(int lost) throws IOException {
    node.broker.set("remote.backup.retention.ms", "3600000").crash();
    node.start().topics.create("t", 1);
    var producer = new TransactionalProducer(node.broker, "p");
    List<String> packs = new ArrayList<>();
    for (char step : "wwwcwc".toCharArray()) {
      if (step == 'w') {
        assertThat(producer.write("t", 0)).isEqualTo(ErrorCode.NONE);
      } else {
        producer.end(true);
      }
      node.awaitBackup();
      packs.add(node.keys(Packs.FOLDER).getLast());
    }
    node.bucket.remove(packs.get(lost));
    return node.allowGaps().restore().start().read("t", 0).keySet();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aTransactionThatReachesIntoAGapIsAbortedAsAWhole(int lost) throws IOException {
    assertThat(committedWithout(lost)).containsExactly(4L);
    assertThat(node.report)
        .anyMatch(it -> it.matches("Aborted: .* offsets [012] to [012] of t-0.*"));
  }

  @Test
  void aTransactionThatEndsBeforeAGapStays() throws IOException {
    assertThat(committedWithout(4)).containsExactly(0L, 1L, 2L);
    assertThat(node.report).noneMatch(it -> it.startsWith("Aborted"));
  }

  @Test
  void corruptRemoteOnlyRecordsAreReportedUntilTheyArePutBack() {
    node.createTopic("t", true);
    node.put("t", "k", "record 1");
    node.fill("t", 8);
    node.awaitBackup();
    String key = key("log");
    ByteBuffer whole = node.bucket.content(key).orElseThrow();

    node.bucket.corrupt(key);
    node.awaitMerge();
    node.configure("t", "local.retention.bytes", "-2");
    node.put("t", "k", "still local");
    node.fill("t", 4);
    node.awaitBackup();
    String local = node.keysWith("still local").getLast();
    ByteBuffer healed = node.bucket.content(local).orElseThrow();
    node.bucket.corrupt(local);
    node.awaitMerge();
    assertThat(node.bucket.content(local)).contains(healed);
    assertThat(node.troubles()).singleElement().asString().contains(key, "only in the bucket");

    node.await(node.store().put(key, whole));
    node.awaitBackup();
    assertThat(node.troubles()).isEmpty();
  }

  @Test
  void aLossOfRemoteOnlyRecordsIsReportedUntilTheyAreGivenUp() {
    node.createTopic("t", true);
    node.put("t", "k", "record 1");
    node.fill("t", 8);
    node.awaitBackup();
    node.bucket.remove(key("log"));
    node.awaitBackup();
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .contains("offsets 0 to", "only in the bucket");
    assertThat(node.problems()).singleElement().asString().contains("t-0 can't be fully restored");

    node.deleteRecords("t", 4);
    node.awaitBackup();
    assertThat(node.troubles()).isEmpty();
    assertThat(node.problems()).isEmpty();
  }
}
