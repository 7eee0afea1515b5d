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
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that routine operations on a single Kafka broker's disks trigger no safeguard. */
@Tag("slow")
class OrdinaryDiskWorkTest {
  private static final int MB = 1 << 20;

  private final SimulatedBroker broker = new SimulatedBroker(2);
  private final Volume volume = broker.volume();
  private final Mounts mounts = new Mounts(volume);

  private Topics topics() {
    return new Topics(broker.connect());
  }

  private List<Long> produce() {
    return List.of(
        topics().produce("orders", 0, Topics.batch(10)).baseOffset(),
        topics().produce("orders", 1, Topics.batch(10)).baseOffset());
  }

  private void fill(String logDirs) {
    broker.set("log.dirs", logDirs).start();
    topics().create("orders", 2);
    assertThat(produce()).containsOnly(0L);
    broker.runForMs(2_000);
  }

  private void fillAndStop(String logDirs) {
    fill(logDirs);
    broker.stop();
  }

  private List<Path> offline() {
    DescribeLogDirsResponse response =
        broker.connect().ask(4, new DescribeLogDirsRequest().topics(null));
    return response.results().stream()
        .filter(it -> it.errorCode() != 0)
        .map(it -> Path.of(it.logDir()))
        .toList();
  }

  @Test
  void quietAndSlowPartitionsShowTheirRecordsInTheirSegmentsWithinSeconds() {
    broker.start();
    Topics topics = topics();
    topics.create("orders", 300);
    IntStream.range(0, 300).forEach(it -> topics.produce("orders", it, Topics.batch(10)));

    for (int second = 0; second < 10; second++) {
      topics.produce("orders", 0, Topics.batch(10));
      broker.runForMs(1_000);
    }

    assertThat(broker.volume().fileSizes().entrySet())
        .filteredOn(it -> it.getKey().toString().matches(".*/orders-.*\\.log"))
        .hasSize(300)
        .allMatch(it -> it.getValue() >= Topics.batch(10).remaining());
  }

  @ParameterizedTest
  @CsvSource({"1,false", "1,true", "2,false", "2,true"})
  void aBrokerWhoseDataWasDeletedStartsEmpty(int count, boolean keepsHiddenFiles)
      throws IOException {
    String logDirs = count == 1 ? A.toString() : BOTH;
    fillAndStop(logDirs);
    for (Path path : List.of(A, B).subList(0, count)) {
      if (keepsHiddenFiles) {
        mounts.empty(path);
      } else {
        volume.deleteRecursively(path);
      }
    }

    fill(logDirs);

    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/disk/data,/disk/data",
    "/disk/data,'/disk/data,/disk/b'",
    "'/disk/data,/disk/b','/disk/data,/disk/b'",
    "'/disk/data,/disk/b','/disk/data,/disk/b,/disk/c'"
  })
  void aDeletedPartitionFolderStartsEmptyEvenIfADiskIsAdded(String before, String after)
      throws IOException {
    fillAndStop(before);
    volume.deleteRecursively(A.resolve("orders-0"));

    broker.set("log.dirs", after).start();

    assertThat(produce()).containsExactly(0L, 1L);
    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyWithoutHiddenFilesServesAtANewPath(boolean isKilled) throws IOException {
    fill(BOTH);
    if (isKilled) {
      broker.crash();
      broker.volume().restart();
    } else {
      broker.stop();
    }
    mounts.copy(B, C);

    broker.set("log.dirs", A + "," + C).start();

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partitionFoldersAreMovedByHandToADiskThatIsAddedOrStays(boolean isAdded) throws IOException {
    fillAndStop(BOTH);
    Path target = isAdded ? C : A;
    mounts.copy(B.resolve("orders-1"), target.resolve("orders-1"));

    broker.set("log.dirs", isAdded ? A + "," + C : A.toString()).start();
    broker.runForMs(2_000);

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partitionFoldersAreCopiedBesideASeparateMetadataDirectory(boolean isOnlyDirectory)
      throws IOException {
    broker.set("metadata.log.dir", C.toString()).volume().setMount(B, new Mount(B, true));
    fillAndStop(isOnlyDirectory ? B.toString() : BOTH);
    mounts.unmount(B);
    List<String> folders =
        volume.list(Path.of(B + ".away")).stream()
            .map(Volume.Entry::name)
            .filter(it -> it.startsWith("orders-"))
            .toList();
    assertThat(folders).hasSize(isOnlyDirectory ? 2 : 1);
    for (String name : folders) {
      mounts.copy(Path.of(B + ".away", name), B.resolve(name));
    }

    broker.start();
    broker.runForMs(2_000);

    assertThat(produce()).containsOnly(1L);
  }

  @Test
  void partitionFoldersAreCopiedToADiskThatTakesTheMountPointOfTheirs() throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fillAndStop(BOTH);
    mounts.unmount(B);
    mounts.copy(Path.of(B + ".away", "orders-1"), B.resolve("orders-1"));

    broker.start();
    broker.runForMs(2_000);

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partitionFoldersOfACrashedOrFailedDirectoryWaitForTheirJournal(boolean hasFailed)
      throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fill(BOTH);
    if (hasFailed) {
      mounts.unmount(B);
      broker.runForMs(3_000);
      broker.stop();
    } else {
      broker.crash();
      broker.volume().restart();
      mounts.unmount(B);
    }
    mounts.copy(Path.of(B + ".away", "orders-1"), B.resolve("orders-1"));

    broker.start();
    broker.runForMs(20_000);
    assertThat(produce()).containsExactly(1L, -1L);

    broker.stop();
    broker.start();
    broker.runForMs(20_000);
    assertThat(produce()).containsExactly(2L, -1L);

    broker.stop();
    volume.deleteRecursively(B);
    mounts.copy(Path.of(B + ".away"), B);
    broker.start();
    broker.runForMs(2_000);
    assertThat(produce()).containsExactly(3L, 1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partitionFoldersOfACleanShutdownMayBeCopiedAfterARunWithoutThem(boolean hadCrashedBefore)
      throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fill(BOTH);
    if (hadCrashedBefore) {
      broker.crash();
      broker.volume().restart();
      mounts.unmount(B);
      broker.start();
      broker.runForMs(2_000);
      mounts.mount(B);
      broker.runForMs(5_000);
    }
    broker.stop();
    mounts.unmount(B);
    broker.start();
    broker.runForMs(20_000);
    broker.stop();
    mounts.copy(Path.of(B + ".away", "orders-1"), B.resolve("orders-1"));

    broker.start();
    broker.runForMs(2_000);

    assertThat(produce()).containsOnly(1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartitionFolderUnderABareMountPointIsNoSuchCopy(boolean isInFstab) throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fillAndStop(BOTH);
    mounts.unmount(B);
    volume.createDirectories(B.resolve("orders-1"));
    broker.volume().setMount(B, isInFstab ? new Mount(B, false) : new Mount(B.getRoot(), true));

    broker.start();
    broker.runForMs(20_000);

    assertThat(produce()).containsExactly(1L, -1L);
  }

  @Test
  void anEmptyDiskAtTheMountPointOfAnOnlyReplicaIsNoSuchCopy() throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fillAndStop(BOTH);
    mounts.unmount(B);

    broker.start();
    broker.runForMs(20_000);

    assertThat(produce()).containsExactly(1L, -1L);
  }

  @Test
  void aColdBackupOfAllDirectoriesIsPutBack() throws IOException {
    fillAndStop(BOTH);
    for (Path path : List.of(A, B)) {
      mounts.copy(path, Path.of(path + ".away"));
    }
    broker.start();
    produce();
    topics().create("later", 2);
    broker.stop();
    mounts.mount(A);
    mounts.mount(B);

    broker.start();

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }

  @Test
  void metaPropertiesMayBeDeleted() throws IOException {
    fillAndStop(BOTH);
    volume.delete(A.resolve("meta.properties"));
    volume.delete(B.resolve("meta.properties"));

    broker.start();

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).isEmpty();
  }

  @Test
  void dataThatReplacesADiskOfFstabIsUsed() {
    broker.volume().setMount(B, new Mount(B, true));
    fillAndStop(BOTH);
    broker.volume().setMount(B, new Mount(B, false));

    broker.start();

    assertThat(produce()).containsOnly(1L);
  }

  /** Moves all partitions to A, and unmounts B. */
  private void emptyAndRemoveSecondDisk() throws IOException {
    broker.volume().setMount(B, new Mount(B, true));
    fillAndStop(BOTH);
    volume.move(B.resolve("orders-1"), A.resolve("orders-1"));
    mounts.unmount(B);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDiskThatWasEmptiedIsReplacedWithoutACommand(boolean isFormatted) throws IOException {
    emptyAndRemoveSecondDisk();
    if (isFormatted) {
      mounts.format(B, A);
    }

    broker.start();
    broker.runForMs(2_000);
    topics().create("fresh", 1);

    assertThat(offline()).isEmpty();
    assertThat(topics().produce("fresh", 0, Topics.batch(10)).baseOffset()).isZero();
    assertThat(volume.exists(B.resolve("fresh-0"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itsBareMountPointIsNoReplacement(boolean isInFstab) throws IOException {
    emptyAndRemoveSecondDisk();
    broker.volume().setMount(B, isInFstab ? new Mount(B, false) : new Mount(B.getRoot(), true));

    broker.start();
    broker.runForMs(20_000);

    assertThat(produce()).containsOnly(1L);
    assertThat(offline()).containsExactly(B);
    assertThat(volume.list(B)).isEmpty();
  }

  /** Retention keeps at most 34 of 64 MB. These batches are small enough for the journal. */
  @Test
  void aSmallDiskThatHoldsTheRetainedRecordsDoesNotFill() {
    broker.volume().setCapacity(64 * MB);
    broker.set("log.retention.check.interval.ms", "100").start();
    topics()
        .create(
            "orders",
            1,
            Map.of(
                "retention.bytes", Integer.toString(32 * MB),
                "segment.bytes", Integer.toString(MB),
                "file.delete.delay.ms", "0"));

    for (int i = 0; i < 1_000; i++) {
      assertThat(topics().produce("orders", 0, Topics.batch(100_000)).baseOffset()).isEqualTo(i);
      broker.runForMs(50);
    }
  }

  /** In a copy of a running broker's disk, the checkpoint may be newer than the metadata log. */
  @Test
  void aCopyThatLacksTheLastMetadataStartsAsItsRefusalSays() throws IOException {
    Path metadata = A.resolve("__cluster_metadata-0");
    Path segment = metadata.resolve("00000000000000000000.log");
    fill(A.toString());
    ByteBuffer earlier = volume.readFully(segment);
    topics().create("later", 1);
    broker.crash();
    broker.volume().restart();
    volume.replace(segment, earlier);
    assertThat(broker.failedStart()).hasMessageContaining("deleting log-end-checkpoint");

    volume.delete(metadata.resolve("log-end-checkpoint"));
    broker.start();

    assertThat(produce()).containsOnly(1L);
  }
}
