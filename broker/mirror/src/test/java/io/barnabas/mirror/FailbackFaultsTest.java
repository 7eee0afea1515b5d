package io.barnabas.mirror;

import static io.barnabas.mirror.FailedOverTopic.STANDBY;
import static io.barnabas.mirror.FailedOverTopic.numbered;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FailbackFaultsTest {
  @ParameterizedTest
  @CsvSource({"CRASH, 4", "FAIL, 4", "CRASH, 0"})
  void aCutSurvivesAFaultAtSomeDiskOperations(Fault fault, int same) throws IOException {
    sweep(fault, 1, same, "journal", 17);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "CRASH, 1, 4, journal",
    "CRASH, 1, 0, journal",
    "CRASH, 3, 4, journal",
    "CRASH, 1, 4, pagecache",
    "FAIL, 1, 4, journal",
    "SHORT, 3, 0, journal"
  })
  void aCutSurvivesAFaultAtEachDiskOperation(Fault fault, int brokers, int same, String durability)
      throws IOException {
    sweep(fault, brokers, same, durability, 1);
  }

  private static void sweep(Fault fault, int brokers, int same, String durability, int stride)
      throws IOException {
    int step = 1;
    while (strikes(
        new FailedOverTopic(
                step,
                brokers,
                "durability=" + durability,
                "flush.messages=" + (durability.equals("journal") ? Long.MAX_VALUE : 1))
            .diverge(same, 6),
        fault,
        step)) {
      step += stride;
    }
    assertThat(step).isGreaterThan(30);
  }

  private static boolean strikes(FailedOverTopic topic, Fault fault, int step) throws IOException {
    int node = topic.leader();
    SimulatedVolume disk = topic.cluster.volume(node);
    AtomicInteger seen = new AtomicInteger();
    try (Warnings warnings = new Warnings()) {
      disk.setFaults(
          it ->
              it.kind() != FaultPlan.Kind.READ
                      && it.kind() != FaultPlan.Kind.OPEN
                      && it.kind() != FaultPlan.Kind.LIST
                      && it.path().toString().matches(".*(/t-0.*|checkpoint.*|journal.*|/data)")
                      && seen.incrementAndGet() == step
                  ? fault
                  : Fault.NONE);
      topic
          .cluster
          .connect(1)
          .send(1, MirrorWire.request("link", new MirrorCommand.Failback(List.of())));
      topic.pass(2);
      disk.setFaults(FaultPlan.NONE);
      if (disk.isCrashed()) {
        topic.cluster.kill(node);
        topic.start(node);
      }
      topic.assertFailedBack(numbered("lost", 6));
      topic.restartAll();
      topic.assertFailedBack(numbered("lost", 6));
      assertThat(warnings.with("Replica of t-0")).noneMatch(it -> it.contains("ERROR"));
    } catch (AssertionError e) {
      throw new AssertionError("at operation " + step + ": " + e.getMessage(), e);
    }
    return seen.get() >= step;
  }

  @Test
  void aReplicaThatReturnsAfterTheNextPromotionSetsOnlyItsTailAside() throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    topic.cluster.kill(2);
    topic.pass(2);
    topic.failBack(1);
    topic.promote(1);
    topic.start(2);
    topic.assertFailedBack(numbered("lost", 6));
  }

  @Test
  void anEmptyLogBeyondTheCutGoesBackOnOfflineReplicasToo() throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    topic.deleteRecords(topic.leader(), 10);
    topic.restartAll();
    topic.cluster.kill(2);
    topic.pass(2);
    topic.failBack(1);
    topic.pass(5);
    topic.start(2);
    topic.assertEqualLogs();
  }

  @Test
  void aLogThatIsEmptiedAfterItsCutKeepsItsOffsets() {
    var topic = new FailedOverTopic(1, 1).diverge(4, 6);
    topic.failBack(1);
    topic.promote(1);
    long end = topic.fetch(1, 0).highWatermark();
    topic.deleteRecords(1, end);
    topic.restartAll();
    topic.restartAll();
    assertThat(topic.fetch(1, end).highWatermark()).isEqualTo(end);
  }

  @Test
  void aFullDiskDelaysTheCutAndLosesNothing() throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    SimulatedVolume disk = topic.cluster.volume(3);
    disk.setFaults(
        it -> {
          if (it.path().toString().contains("pending-cut")) {
            disk.setCapacity(0);
          }
          return Fault.NONE;
        });
    try (Warnings warnings = new Warnings()) {
      topic.failBack(1);
      topic.pass(10);
      assertThat(warnings.with("setting its diverged records aside needs")).isNotEmpty();
    }
    assertThat(topic.read(topic.leader())).isEqualTo(topic.read(STANDBY));
    disk.setFaults(FaultPlan.NONE);
    disk.setCapacity(1L << 40);
    topic.assertFailedBack(numbered("lost", 6));
  }

  @Test
  void aMoveBetweenLogDirectoriesEndsWithoutTheTail() throws IOException {
    for (int delayMs = 0; delayMs < 100; delayMs += 10) {
      var topic = new FailedOverTopic(delayMs, 1, "+log.dirs=/disk/data,/disk/other").diverge(4, 6);
      SimulatedVolume disk = topic.cluster.volume(1);
      String target = disk.exists(Path.of("/disk/data/t-0")) ? "/disk/other" : "/disk/data";
      topic
          .cluster
          .connect(1)
          .ask(
              2,
              new AlterReplicaLogDirsRequest()
                  .dirs(
                      List.of(
                          new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
                              .path(target)
                              .topics(
                                  List.of(
                                      new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
                                          .name("t")
                                          .partitions(List.of(0)))))));
      topic.cluster.world().runFor(delayMs * 1_000_000L);
      topic.failBack(1);
      topic.assertFailedBack(numbered("lost", 6));
      assertThat(disk.exists(Path.of(target, "t-0"))).isTrue();
    }
  }

  /** Submits a truncation directly, as if the logs had changed since it was planned. */
  private static void cutAt(FailedOverTopic topic, long offset) {
    var seen = new MirrorCommand.Seen(topic.image(1).topics().find("t").id(), 0);
    topic.command(
        1,
        new MirrorCommand.Cut(
            List.of(
                new MirrorCommand.TopicCut(
                    seen, topic.mirror(STANDBY).topic().id(), 0, Map.of(0, offset)))));
    topic.pass(10);
  }

  @Test
  void aLogThatHasComeToStartBeyondTheCutBeginsThere() throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    topic.deleteRecords(topic.leader(), 7);
    cutAt(topic, 4);
    topic.restartAll();
    for (int node : topic.nodes()) {
      assertThat(topic.fetch(node, 4).highWatermark()).isEqualTo(7);
      assertThat(topic.setAside(node)).endsWith("lost3", "lost4", "lost5");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, cleanup.policy=compact",
    "3, cleanup.policy=compact",
    "3, remote.storage.enable=true"
  })
  void aLogThatHasMeanwhileCompactedOrOffloadedTheTailIsCopiedAnew(int brokers, String setting) {
    var topic =
        new FailedOverTopic(
                1,
                brokers,
                setting,
                "min.cleanable.dirty.ratio=0",
                "local.retention.bytes=200",
                "+remote.storage.url=s3://bucket",
                "+remote.log.manager.task.interval.ms=300")
            .diverge(4, 12);
    topic.pass(5);
    cutAt(topic, 4);
    for (int node : topic.nodes()) {
      assertThat(topic.read(node).values())
          .contains("same3", "new1")
          .noneMatch(it -> it.startsWith("lost"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aReplicaThatReturnsWithACorruptSegmentIsCutAndRepaired(int segment) throws IOException {
    var topic = new FailedOverTopic(1, 3).diverge(4, 6);
    topic.stop(2);
    SimulatedVolume disk = topic.cluster.volume(2);
    disk.restart();
    Path file =
        disk.fileSizes().keySet().stream()
            .filter(it -> it.toString().matches(".*/t-0/.*\\.log"))
            .toList()
            .get(segment);
    disk.flipBit(file, 8 * 16 + 5); // the first batch's magic byte
    topic.failBack(1);
    topic.pass(2);
    topic.start(2);
    topic.pass(5);
    topic.read(2);
    topic.pass(40);
    topic.assertEqualLogs();
  }
}
