package io.barnabas.broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.directory.EarlierCopy;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker's disk is copied twice to the same place, as by rsync without {@code --delete}. */
@Tag("slow")
class TwoPassCopyTest {
  private static final Path DATA = SimulatedBroker.LOG_DIR;
  private static final Path ORDERS = DATA.resolve("orders-0");
  private static final Path ASIDE = DATA.resolve("orders-0.stale-stray");

  /** Three batches of this size fill a segment. */
  private static final int LARGE = 300_000;

  private final SimulatedBroker broker =
      new SimulatedBroker(2)
          .set("log.segment.bytes", "1048576")
          .set("log.retention.ms", "-1")
          .set("log.journal.file.bytes", "1048576")
          .set("log.journal.bypass.bytes", "1000000");
  private final SimulatedVolume volume = broker.volume();
  private final Map<Path, Copied> copy = new TreeMap<>();
  private int produced;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Copied(byte[] content, long modifiedMs) {}

  private Topics topics() {
    return new Topics(broker.connect());
  }

  private void begin(int records) {
    broker.start();
    topics().create("orders", 1);
    produce(records);
  }

  private void produce(int records) {
    for (int i = 0; i < records; i++) {
      assertThat(topics().produce("orders", 0, Topics.batch(LARGE + produced++)).errorCode())
          .isZero();
    }
    broker.runForMs(6_000);
  }

  private void recreate(int records) {
    topics().delete("orders");
    topics().create("orders", 1);
    produce(records);
  }

  private Map<Path, Copied> files() throws IOException {
    Map<Path, Copied> files = new TreeMap<>();
    for (Path file : volume.fileSizes().keySet()) {
      files.put(file, new Copied(volume.content(file), volume.lastModifiedMs(file)));
    }
    return files;
  }

  private void pass() throws IOException {
    copy.putAll(files());
  }

  /** Replaces the disk's content, and keeps the order of the files' times. */
  private void mount(Map<Path, Copied> files) throws IOException {
    broker.crash();
    volume.restart();
    for (Volume.Entry entry : volume.list(SimulatedBroker.ROOT)) {
      volume.deleteRecursively(SimulatedBroker.ROOT.resolve(entry.name()));
    }
    List<Path> byAge = new ArrayList<>(files.keySet());
    byAge.sort(Comparator.comparingLong(it -> files.get(it).modifiedMs()));
    for (Path file : byAge) {
      volume.createDirectoriesDurably(Objects.requireNonNull(file.getParent()));
      volume.replace(file, ByteBuffer.wrap(files.get(file).content()));
      broker.runForMs(2);
    }
  }

  /**
   * Copies the disk once more and mounts the copy. Returns the batches that the original served.
   */
  private List<String> lastPass(boolean isClean) throws IOException {
    List<String> original = served();
    if (isClean) {
      broker.stop();
    }
    pass();
    mount(copy);
    return original;
  }

  private void assertStartsAndServes(List<String> expected) {
    broker.start();
    assertThat(served()).isEqualTo(expected);
    broker.crash();
    broker.start();
    assertThat(served()).as("after a crash").isEqualTo(expected);
  }

  private List<String> served() {
    List<String> batches = new ArrayList<>();
    for (long offset = 0; ; offset++) {
      FetchPartition wanted = new FetchPartition().fetchOffset(offset).partitionMaxBytes(1);
      FetchTopic topic = new FetchTopic().topic("orders").partitions(List.of(wanted));
      FetchResponse response =
          broker.connect().ask(11, new FetchRequest().replicaId(-1).topics(List.of(topic)));
      PartitionData data = response.responses().getFirst().partitions().getFirst();
      assertThat(ErrorCode.forCode(data.errorCode())).isEqualTo(ErrorCode.NONE);
      if (offset == data.highWatermark()) {
        return batches;
      }
      ByteBuffer bytes = data.records().bytes();
      RecordBatch batch = RecordBatches.withPartialTail(bytes).iterator().next();
      batches.add(batch.baseOffset() + ":" + batch.sizeBytes());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 6})
  void aRecreatedTopicGetsNothingOfTheDeletedOne(int records) throws IOException {
    begin(10);
    pass();
    recreate(records);
    assertStartsAndServes(lastPass(true));
    assertThat(volume.exists(new SegmentPaths(ASIDE, 6).log())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void bothPassesMayFollowACleanShutdown(int records) throws IOException {
    begin(10);
    broker.stop();
    pass();
    broker.start();
    recreate(records);
    assertStartsAndServes(lastPass(true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders-0/pending-cut-1-2-PREFIX",
        "orders-0/pending-cut-1-2-LOST",
        "orders-0/missing-segments",
        "orders-0/journal-entries",
        "possible-data-loss"
      })
  void aRepairThatHasEndedDoesNotBeginAgain(String marker) throws IOException {
    begin(5);
    pass();
    copy.put(DATA.resolve(marker), new Copied("LIKELY lost".getBytes(UTF_8), 0));
    List<String> original = lastPass(true);
    broker.start();
    assertThat(volume.exists(DATA.resolve(marker))).isFalse();
    assertThat(served()).isEqualTo(original);
    assertThat(volume.fileSizes().keySet()).anyMatch(it -> it.toString().contains(".stale"));
  }

  /** Runs a broker on the copy, and then mounts the original again without starting it. */
  private void tryTheCopy(boolean isStopped) throws IOException {
    Map<Path, Copied> original = files();
    mount(copy);
    broker.start();
    produce(7);
    if (isStopped) {
      broker.stop();
    }
    copy.clear();
    pass();
    mount(original);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTrialOnTheCopyLeavesNoRecords(boolean isStopped) throws IOException {
    begin(3);
    pass();
    tryTheCopy(isStopped);
    broker.start();
    assertStartsAndServes(lastPass(true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTrialAfterTheShutdownLeavesNoRecords(boolean isStopped) throws IOException {
    begin(3);
    List<String> served = served();
    broker.stop();
    pass();
    Map<Path, Copied> original = files();
    tryTheCopy(isStopped);
    copy.putAll(original);
    mount(copy);
    assertStartsAndServes(served);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4, 20})
  void theJournalOfAnEarlierRunIsNotReplayed(int records) throws IOException {
    begin(14);
    pass();
    broker.stop();
    broker.start();
    produce(records);
    assertStartsAndServes(lastPass(false));
    assertThat(volume.exists(DATA.resolve("possible-data-loss"))).isFalse();
    assertThat(volume.fileSizes().keySet()).noneMatch(it -> it.toString().endsWith(".corrupt"));
  }

  @Test
  void theMarkAndInventoryOfAnEarlierPassAreNotBelieved() throws IOException {
    begin(3);
    broker.stop();
    pass();
    broker.start();
    produce(4);
    assertStartsAndServes(lastPass(false));
  }

  @Test
  void aRecreatedTopicWithoutACleanShutdownIsRefused() throws IOException {
    begin(4);
    pass();
    recreate(0);
    lastPass(false);
    assertThat(broker.failedStart()).hasMessageContaining("rsync --delete");
    broker.crash();
    assertThat(broker.failedStart()).hasMessageContaining("delete " + DATA.resolve("generations"));

    volume.delete(DATA.resolve("generations"));
    broker.start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTrialOnTheCopyWithoutACleanShutdownIsRefused(boolean isStopped) throws IOException {
    begin(3);
    pass();
    tryTheCopy(isStopped);
    broker.start();
    lastPass(false);
    assertThat(broker.failedStart()).hasMessageContaining("rsync --delete");
  }

  /**
   * Kafka and earlier releases do not update the inventory, and write their own clean shutdown
   * marker.
   */
  @Test
  void anInventoryFromBeforeARollbackIsNotBelieved() throws IOException {
    begin(3);
    broker.stop();
    Copied inventory = files().get(DATA.resolve("inventory"));
    broker.start();
    pass();
    produce(2);
    List<String> original = lastPass(true);
    volume.replace(DATA.resolve("inventory"), ByteBuffer.wrap(inventory.content()));
    volume.replace(
        DATA.resolve(".kafka_cleanshutdown"), UTF_8.encode("{\"version\":0,\"brokerEpoch\":7}"));
    assertStartsAndServes(original);
  }

  @Test
  void segmentsThatWereSetAsideCanBePutBack() throws IOException {
    begin(4);
    broker.stop();
    broker.start();
    List<String> old = served();
    pass();
    recreate(0);
    lastPass(true);
    broker.start();
    broker.stop();
    for (long base : List.of(0L, 3L)) {
      volume.move(new SegmentPaths(ASIDE, base).log(), new SegmentPaths(ORDERS, base).log());
    }
    broker.start();
    assertThat(served()).isEqualTo(old);
  }

  @Test
  void aFolderThatTheOperatorHasReplacedKeepsItsFiles() throws IOException {
    begin(3);
    pass();
    List<String> original = lastPass(true);
    byte[] whole = volume.content(new SegmentPaths(ORDERS, 0).log());
    int first = RecordBatch.at(ByteBuffer.wrap(whole), 0).sizeBytes();
    volume.deleteRecursively(ORDERS);
    volume.createDirectoriesDurably(ORDERS);
    volume.replace(new SegmentPaths(ORDERS, 0).log(), ByteBuffer.wrap(whole, 0, first));
    volume.replace(
        new SegmentPaths(ORDERS, 1).log(), ByteBuffer.wrap(whole, first, whole.length - first));
    assertStartsAndServes(original);
  }

  @Test
  void aLogThatHasMovedIsNotTakenFromItsOldDirectory() throws IOException {
    Path other = SimulatedBroker.ROOT.resolve("other");
    broker.set("log.dirs", DATA + "," + other);
    begin(4);
    broker.stop();
    broker.set("log.segment.bytes", "104857600").start();
    assertThat(volume.exists(ORDERS)).isTrue();
    pass();
    AlterReplicaLogDirTopic topic =
        new AlterReplicaLogDirTopic().name("orders").partitions(List.of(0));
    AlterReplicaLogDir target = new AlterReplicaLogDir().path(other + "").topics(List.of(topic));
    AlterReplicaLogDirsResponse _ =
        broker.connect().ask(2, new AlterReplicaLogDirsRequest().dirs(List.of(target)));
    broker.runForMs(10_000);
    assertThat(volume.exists(ORDERS)).isFalse();
    produce(2);
    assertStartsAndServes(lastPass(true));
  }

  @Test
  void aShutdownListsNoFolderOfAnIntactLog() {
    begin(4);
    List<Path> listed = new ArrayList<>();
    volume.setFaults(
        it -> {
          if (it.kind() == Kind.LIST) {
            listed.add(it.path());
          }
          return Fault.NONE;
        });
    broker.stop();
    assertThat(listed).doesNotContain(DATA, ORDERS);
  }

  @Test
  void aDiskWithoutRoomForTheInventoryIsMarkedAsClean() throws IOException {
    begin(1);
    volume.setFaults(it -> it.path().endsWith("inventory") ? Fault.FAIL : Fault.NONE);
    broker.stop();
    volume.setFaults(FaultPlan.NONE);
    assertThat(volume.exists(DATA.resolve(".kafka_cleanshutdown"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {".journal", "journal-checkpoint"})
  void aJournalThatTheShutdownCouldNotDeleteIsNoEarlierCopy(String suffix) throws IOException {
    begin(4);
    List<String> old = served();
    volume.setFaults(
        it ->
            it.kind() == Kind.DELETE && it.path().toString().endsWith(suffix)
                ? Fault.FAIL
                : Fault.NONE);
    broker.stop();
    volume.setFaults(FaultPlan.NONE);
    assertThat(EarlierCopy.isIn(volume, DATA)).isFalse();
    assertStartsAndServes(old);
  }

  @Test
  void aShutdownThatFailsAtAnyStepLeavesNoEarlierCopy() throws IOException {
    begin(1);
    int[] left = {-1};
    for (int steps = 0; left[0] < 0; steps++) {
      assertThat(topics().produce("orders", 0, Topics.batch(100 + steps)).errorCode()).isZero();
      List<String> before = served();
      left[0] = steps;
      volume.setFaults(_ -> left[0]-- == 0 ? Fault.FAIL : Fault.NONE);
      broker.stop();
      volume.setFaults(FaultPlan.NONE);
      broker.crash();
      volume.restart();
      assertThat(EarlierCopy.isIn(volume, DATA)).as("step %d", steps).isFalse();
      broker.start();
      assertThat(served()).as("step %d", steps).isEqualTo(before);
    }
    assertThat(volume.fileSizes().keySet()).noneMatch(it -> it.toString().contains(".stale"));
  }

  @Test
  void aStartThatFailsWhileItClearsIsRepeated() throws IOException {
    begin(7);
    pass();
    recreate(3);
    List<String> original = lastPass(true);
    for (int moves = 0; moves < 9; moves++) {
      int[] left = {moves};
      volume.setFaults(it -> it.kind() == Kind.MOVE && left[0]-- <= 0 ? Fault.FAIL : Fault.NONE);
      assertThat(broker.failedStart()).isNotNull();
      volume.setFaults(FaultPlan.NONE);
      broker.crash();
      assertStartsAndServes(original);
      mount(copy);
    }
  }
}
