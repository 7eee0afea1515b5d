package io.barnabas.broker.storage;

import static io.barnabas.broker.storage.Mounts.A;
import static io.barnabas.broker.storage.Mounts.B;
import static io.barnabas.broker.storage.Mounts.BOTH;
import static io.barnabas.broker.storage.Mounts.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.Mount;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests adding, losing and replacing a single broker's disks. Partition 0 and the metadata log are
 * on A, and partition 1 is on B.
 */
@Tag("slow")
class MissingDiskTest {
  private static final long REFUSED = -1;

  private final SimulatedBroker broker = new SimulatedBroker(2).set("log.dirs", BOTH);
  private final Volume volume = broker.volume();
  private final Mounts mounts = new Mounts(volume);

  private Topics topics() {
    return new Topics(broker.connect());
  }

  private long produce(int partition) {
    return topics().produce("orders", partition, Topics.batch(10)).baseOffset();
  }

  private List<Path> offline() {
    DescribeLogDirsResponse answer =
        broker.connect().ask(4, new DescribeLogDirsRequest().topics(null));
    return answer.results().stream()
        .filter(it -> it.errorCode() != 0)
        .map(it -> Path.of(it.logDir()))
        .toList();
  }

  private void fill() {
    broker.start();
    topics().create("orders", 2);
    assertThat(List.of(produce(0), produce(1))).containsOnly(0L);
  }

  private void fillAndStop() {
    fill();
    broker.stop();
  }

  private void restart() {
    broker.stop();
    broker.start();
  }

  @ParameterizedTest
  @CsvSource({
    "empty,false",
    "absent,false",
    "lost+found,false",
    "orders-1,false",
    "formatted,false",
    "empty,true",
    "absent,true",
    "formatted,true"
  })
  void partitionsWaitForAnUnmountedDisk(String mountPoint, boolean isUpgrade) throws IOException {
    fillAndStop();
    if (isUpgrade) {
      mounts.dropRosters();
    }
    mounts.unmount(B);
    switch (mountPoint) {
      case "empty" -> {}
      case "absent" -> volume.delete(B);
      case "formatted" -> mounts.format(B, A);
      default -> volume.createDirectories(B.resolve(mountPoint));
    }
    Object before = volume.exists(B) ? volume.list(B) : "absent";
    broker.start();
    restart();
    topics().create("fresh", 4);
    broker.runForMs(20_000);

    assertThat(produce(0)).isEqualTo(1);
    assertThat(produce(1)).isEqualTo(REFUSED);
    assertThat(offline()).containsExactly(B);
    assertThat(before).isEqualTo(volume.exists(B) ? volume.list(B) : "absent");

    mounts.mount(B);
    broker.runForMs(2_000);
    assertThat(produce(1)).isEqualTo(1);
    assertThat(offline()).isEmpty();
    broker.crash();
    broker.start();
    assertThat(produce(1)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCorruptRosterIsWrittenAgainAndNoDiskIsMissed(boolean isEveryCopy) throws IOException {
    fillAndStop();
    List<String> lines = mounts.roster(A).lines().toList();
    for (Path path : isEveryCopy ? List.of(A, B) : List.of(A)) {
      mounts.editRoster(path, it -> (it.startsWith("b") ? "c" : "b") + it.substring(1));
    }
    assertThat(DirectorySurvey.read(volume, 1, List.of(A, B), Optional.of(A)).missing()).isEmpty();
    broker.start();

    assertThat(offline()).isEmpty();
    assertThat(List.of(produce(0), produce(1))).containsOnly(1L);
    broker.stop();
    assertThat(mounts.roster(A).lines()).isEqualTo(lines);
  }

  @Test
  void anUnmountedDiskIsNotNewThoughTheOnlyRosterHasLostItsLine() throws IOException {
    fillAndStop();
    mounts.unmount(B);
    mounts.editRoster(A, it -> it.replace(" at " + B, " au " + B));
    broker.start();
    assertThat(produce(1)).isEqualTo(REFUSED);
    assertThat(offline()).containsExactly(B);

    mounts.mount(B);
    broker.runForMs(2_000);
    assertThat(produce(1)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".lock", "1.journal"})
  void aDirectoryThatFailsAtTheStartIsUsedWithItsJournalOnceItWorks(String file) {
    fill();
    broker.crash();
    broker
        .volume()
        .setFaults(it -> it.path().startsWith(B.resolve(file)) ? Fault.FAIL : Fault.NONE);
    broker.start();
    broker.runForMs(20_000);
    assertThat(produce(1)).isEqualTo(REFUSED);

    broker.volume().setFaults(FaultPlan.NONE);
    broker.runForMs(10_000);
    assertThat(produce(1)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void withoutItsMetadataLogItDoesNotStart(boolean isSeparate, boolean isUpgrade)
      throws IOException {
    Path metadata = isSeparate ? C : A;
    broker.set("metadata.log.dir", metadata.toString());
    fillAndStop();
    if (isUpgrade) {
      mounts.dropRosters();
    }
    mounts.unmount(metadata);

    assertThat(broker.failedStart()).hasMessageContaining("no metadata log in " + metadata);
    assertThat(volume.list(metadata)).isEmpty();
    mounts.mount(metadata);
    broker.start();
    assertThat(List.of(produce(0), produce(1))).containsOnly(1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withOnlyItsMetadataLogItStartsOnceTheDiskIsGivenUp(boolean isUpgrade) throws IOException {
    broker.set("log.dirs", B.toString()).set("metadata.log.dir", C.toString());
    fillAndStop();
    if (isUpgrade) {
      mounts.dropRosters();
    }
    mounts.unmount(B);

    assertThat(broker.failedStart()).hasMessageContaining("give-up");
    mounts.giveUp(B, C, B);
    broker.start();
    assertThat(produce(1)).isZero();
  }

  @Test
  void aDiskThatWasGivenUpIsReplacedAndOverrulesNothingLater() throws IOException {
    fillAndStop();
    mounts.unmount(B);
    broker.start();
    mounts.giveUp(B, A, A, B);
    broker.runForMs(2_000);
    assertThat(produce(1)).isZero();
    assertThat(offline()).isEmpty();

    broker.stop();
    mounts.mount(B);
    broker.start();
    assertThat(produce(1)).isEqualTo(REFUSED);
  }

  @Test
  void aNewDiskOfFstabIsUsedOnlyOnceItIsMounted() throws IOException {
    broker.volume().setMount(B, new Mount(B, false));
    broker.set("log.dirs", A.toString());
    fillAndStop();
    broker.set("log.dirs", BOTH).start();
    topics().create("fresh", 2);
    assertThat(offline()).containsExactly(B);
    assertThat(volume.exists(B)).isFalse();

    broker.volume().setMount(B, new Mount(B, true));
    broker.runForMs(2_000);
    assertThat(offline()).isEmpty();
  }

  @Test
  void aNodeWithoutDataWaitsForAllDisksOfFstabThoughFormatted() throws IOException {
    broker.volume().setMount(B, new Mount(B, false));
    assertThat(objectionToBeginning().orElseThrow()).contains("not mounted");
    volume.createDirectories(B);
    volume.replace(
        B.resolve("meta.properties"),
        new MetaProperties(Optional.empty(), 1, Optional.empty()).encode());
    assertThat(objectionToBeginning()).isPresent();

    volume.createDirectories(B.resolve("orders-1"));
    assertThat(objectionToBeginning()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "kafka-0"})
  void dataThatWasMovedIntoAFolderOfALogDirectoryIsNotPassedOver(String name) throws IOException {
    volume.createDirectories(A.resolve("lost+found"));
    assertThat(objectionToBeginning()).isEmpty();

    Path inner = A.resolve(name);
    volume.createDirectories(inner);
    Path file = inner.resolve("meta.properties");
    volume.replace(file, new MetaProperties(Optional.empty(), 1, Optional.empty()).encode());
    assertThat(objectionToBeginning().orElseThrow()).contains(inner + " is a log");

    volume.replace(file, new MetaProperties(Optional.empty(), 2, Optional.empty()).encode());
    assertThat(objectionToBeginning()).as("another node's").isEmpty();
  }

  private Optional<String> objectionToBeginning() {
    return DirectorySurvey.read(volume, 1, List.of(A, B), Optional.of(A)).objectionToBeginning();
  }

  @Test
  void aTopicThatWasMadeAgainMeanwhileKeepsItsNewRecords() throws IOException {
    fill();
    produce(1);
    broker.stop();
    mounts.unmount(B);
    broker.start();
    topics().delete("orders");
    topics().create("orders", 2);
    assertThat(produce(1)).isZero();

    mounts.mount(B);
    broker.runForMs(2_000);
    assertThat(volume.exists(B.resolve("orders-1"))).isFalse();
    restart();
    assertThat(produce(1)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"'',false", "'',true", "',/disk/c',false", "',/disk/c',true"})
  void aMistakeInLogDirsLosesNothing(String rest, boolean isUpgrade) throws IOException {
    fillAndStop();
    if (isUpgrade) {
      mounts.dropRosters();
    }
    broker.set("log.dirs", A + rest).start();
    restart();
    assertThat(produce(1)).isEqualTo(REFUSED);
    assertThat(volume.exists(C)).isFalse();

    broker.set("log.dirs", BOTH);
    restart();
    assertThat(produce(1)).isEqualTo(1);
    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2_000})
  void aLogThatWasDeletedWhileItsDiskWasAwayLeavesItsPlace(int noticedForMs) throws IOException {
    fill();
    mounts.unmount(B);
    broker.runForMs(noticedForMs);
    topics().delete("orders");
    broker.runForMs(2_000);
    mounts.mount(B);
    broker.runForMs(2_000);

    assertThat(volume.exists(B.resolve("orders-1"))).isFalse();
    topics().create("orders", 2);
    assertThat(List.of(produce(0), produce(1))).containsOnly(0L);
  }

  @Test
  void committedOffsetsOnAMissingDiskAreUnavailableAndNotForgotten() throws IOException {
    broker.set("offsets.topic.num.partitions", "2");
    fill();
    broker.connect().ask(2, new FindCoordinatorRequest().key("a"));
    broker.runForMs(2_000);
    var partition = new OffsetCommitRequestPartition().committedOffset(1);
    var topic = new OffsetCommitRequestTopic().name("orders").partitions(List.of(partition));
    broker.connect().ask(5, new OffsetCommitRequest().groupId("a").topics(List.of(topic)));
    broker.stop();
    mounts.unmount(B);
    broker.start();
    OffsetFetchRequest request = new OffsetFetchRequest().groupId("a").topics(null);
    OffsetFetchResponse meanwhile = broker.connect().ask(5, request);
    assertThat(meanwhile.errorCode()).isNotZero();

    mounts.mount(B);
    broker.runForMs(3_000);
    OffsetFetchResponse later = broker.connect().ask(5, request);
    assertThat(later.topics().getFirst().partitions().getFirst().committedOffset()).isEqualTo(1);
  }

  @Test
  void anotherNodesDiskIsNotTakenForTheMissingOne() throws IOException {
    fillAndStop();
    mounts.unmount(B);
    broker.start();
    volume.replace(
        B.resolve("meta.properties"),
        new MetaProperties(Optional.empty(), 9, Optional.empty()).encode());
    broker.runForMs(20_000);
    assertThat(produce(1)).isEqualTo(REFUSED);

    broker.stop();
    assertThat(broker.failedStart()).hasMessageContaining("belongs to node 9");
    assertThat(volume.list(B)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ofTwoDirectoriesWithOneIdThatWithTheMetadataLogKeepsIt(boolean isFirst) throws IOException {
    fillAndStop();
    mounts.dropRosters();
    MetaProperties shared = MetaProperties.read(volume, A).orElseThrow();
    volume.replace(B.resolve("meta.properties"), shared.encode());
    broker.set("log.dirs", isFirst ? BOTH : B + "," + A).set("metadata.log.dir", A.toString());
    broker.start();
    assertThat(List.of(produce(0), produce(1))).containsOnly(1L);
    assertThat(offline()).isEmpty();
    assertThat(MetaProperties.read(volume, A)).contains(shared);

    broker.stop();
    mounts.unmount(B);
    broker.start();
    assertThat(produce(1)).isEqualTo(REFUSED);
  }

  @Test
  void theSyncsOfADiskThatReturnsAreTimed() throws IOException {
    fillAndStop();
    mounts.unmount(B);
    broker.start();
    mounts.mount(B);
    broker.runForMs(2_000);
    broker.volume().slowSyncsBy(B, 1_000_000_000);
    broker.connect().ask(4, SyncTimes.request());
    broker.runForMs(3_000);

    assertThat(SyncTimes.in(broker.connect().ask(4, SyncTimes.request())).directories())
        .anyMatch(it -> it.syncMs() >= 1_000);
  }

  @Test
  void aCopyOfADirectoryIsRefusedBesideTheOriginal() throws IOException {
    fillAndStop();
    volume.createDirectories(C.resolve("orders-1"));
    volume.replace(C.resolve("meta.properties"), volume.readFully(B.resolve("meta.properties")));
    broker.set("log.dirs", BOTH + "," + C);

    assertThat(broker.failedStart()).hasMessageContaining("the same directory.id");
  }

  @Test
  void anUpgradeAfterACrashMissesADiskThatNoRegistrationNames() throws IOException {
    fillAndStop();
    volume.delete(A.resolve(".kafka_cleanshutdown"));
    mounts.dropRosters();
    volume.move(A.resolve("orders-0"), B.resolve("orders-0"));
    mounts.format(A, B); // gives A an unregistered directory id
    mounts.unmount(B);
    broker.start();

    assertThat(produce(1)).isEqualTo(REFUSED);
  }

  @Test
  void disksAreAddedRemovedMovedAndSwappedWithoutACommand() throws IOException {
    fillAndStop();
    broker.set("log.dirs", BOTH + "," + C).start();
    assertThat(offline()).isEmpty();
    broker.set("log.dirs", BOTH);
    restart();
    assertThat(offline()).isEmpty();

    broker.stop();
    volume.deleteRecursively(C);
    volume.move(B, C);
    volume.move(A, B);
    broker.set("log.dirs", C + "," + BOTH);
    assertThat(broker.failedStart()).hasMessageContaining("set metadata.log.dir=" + B);
    broker.set("metadata.log.dir", B.toString()).start();
    assertThat(List.of(produce(0), produce(1))).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }
}
