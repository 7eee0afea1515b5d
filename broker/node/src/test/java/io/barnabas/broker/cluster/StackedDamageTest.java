package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static io.barnabas.broker.cluster.ReplicatedTopic.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Defects;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Combines corruption that no peer can repair with deletions, further corruption, or the death of a
 * peer.
 */
@Tag("slow")
class StackedDamageTest {
  private static final Path SECOND_SEGMENT = FOLDER.resolve("00000000000000000010.log");

  private ReplicatedTopic topic;

  private void writeThreeSegments(String policy) {
    topic =
        new ReplicatedTopic(
            Map.of(
                "min.insync.replicas",
                "2",
                "segment.ms",
                "1000",
                "cleanup.policy",
                policy,
                "min.compaction.lag.ms",
                "86400000"),
            Map.of());
    for (int segment = 0; segment < 3; segment++) {
      topic.produce(10);
      topic.pass(2);
    }
  }

  private void deleteBefore(long offset) {
    assertThat(tryToDeleteBefore(offset)).isZero();
  }

  private short tryToDeleteBefore(long offset) {
    DeleteRecordsTopic wanted =
        new DeleteRecordsTopic()
            .name("t")
            .partitions(List.of(new DeleteRecordsPartition().offset(offset)));
    DeleteRecordsResponse response =
        topic
            .cluster
            .connect(topic.partition().leader())
            .ask(1, new DeleteRecordsRequest().timeoutMs(5_000).topics(List.of(wanted)));
    return response.topics().getFirst().partitions().getFirst().errorCode();
  }

  private void corruptEverywhere(Path segment) throws IOException {
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, segment, "flip 400");
    }
  }

  private void startWithoutFirstSegment(int... nodes) throws IOException {
    topic.stop(3, 2, 1);
    for (int node : nodes) {
      topic.damage(node, FIRST_SEGMENT, "delete");
    }
    topic.start(nodes);
    topic.pass(40);
  }

  private void assertWritableAfter(int seconds) {
    topic.pass(seconds);
    assertThat(topic.partition().isr()).hasSize(3);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aCompactedLogIsNotReplacedByOneThatIsCorruptElsewhere(int other) throws IOException {
    writeThreeSegments("compact");
    topic.stop(3, 2, 1);
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, node == other ? SECOND_SEGMENT : FIRST_SEGMENT, "flip 400");
    }
    topic.start(1, 2, 3);
    assertWritableAfter(70);
  }

  @Test
  void allAreCorruptInTheSegmentThatHoldsTheLogStart() throws IOException {
    writeThreeSegments("delete");
    deleteBefore(2);
    corruptEverywhere(FIRST_SEGMENT);
    assertWritableAfter(70);
  }

  @Test
  void aRepairedSegmentIsCorruptAgainBesideSharedDamage() throws IOException {
    writeThreeSegments("delete");
    topic.damage(2, FIRST_SEGMENT, "flip 400");
    topic.pass(25);
    corruptEverywhere(SECOND_SEGMENT);
    assertWritableAfter(40);
    topic.damage(2, FIRST_SEGMENT, "flip 400");
    assertWritableAfter(40);
  }

  @Test
  void theScrubFindsCorruptionBehindSharedDamage() throws IOException {
    writeThreeSegments("delete");
    corruptEverywhere(FIRST_SEGMENT);
    topic.pass(40);
    topic.damage(1, SECOND_SEGMENT, "flip 400");
    topic.pass(60);
    assertThat(topic.read(1, 10)).hasSize(20);
  }

  @Test
  void aMissingStartHidesNoOtherCorruption() throws IOException {
    writeThreeSegments("delete");
    startWithoutFirstSegment(1, 2);
    topic.damage(topic.partition().leader(), SECOND_SEGMENT, "flip 400");
    topic.pass(60);
    assertThat(topic.read(topic.partition().leader(), 10)).hasSize(20);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deletedRecordsDoNotComeBackWithAMissingStart(boolean isAlone) throws IOException {
    writeThreeSegments("delete");
    startWithoutFirstSegment(isAlone ? new int[] {1} : new int[] {1, 2});
    deleteBefore(15);
    topic.start(isAlone ? new int[] {2, 3} : new int[] {3});
    topic.pass(20);
    assertThat(topic.fetch(topic.partition().leader(), 25).logStartOffset()).isEqualTo(15);
  }

  @Test
  void thePeerDiesWhileAMissingStartIsFetched() throws IOException {
    topic =
        new ReplicatedTopic(
            Map.of("min.insync.replicas", "2", "segment.bytes", "5100000"), Map.of());
    topic.paddingBytes = 500_000;
    topic.produce(22);
    topic.pass(2);
    startWithoutFirstSegment(1, 2);
    topic.start(3);
    topic
        .cluster
        .world()
        .runUntil(
            () -> topic.disk(1).exists(FIRST_SEGMENT) || topic.disk(2).exists(FIRST_SEGMENT),
            30 * ReplicatedTopic.SECOND_NS);
    topic.kill(3);
    topic.pass(70);
    int leader = topic.partition().leader();
    assertThat(leader).isIn(1, 2);
    assertThat(topic.read(leader, topic.fetch(leader, 21).logStartOffset())).contains("value-0021");
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aMissingStartIsDeletedEverywhereWhileTheLogFailsToOpen() throws IOException {
    writeThreeSegments("delete");
    topic.stop(3);
    topic.damage(3, FIRST_SEGMENT, "delete");
    AtomicBoolean isPatching = new AtomicBoolean();
    FaultPlan failsFromThePatchOn =
        it -> {
          if (it.kind() == Kind.WRITE && it.path().equals(FIRST_SEGMENT)) {
            isPatching.set(true);
          }
          boolean fails = isPatching.get() && it.path().startsWith(FOLDER);
          return fails && it.kind() != Kind.LIST ? Fault.FAIL : Fault.NONE;
        };
    topic.disk(3).setFaults(failsFromThePatchOn);
    topic.start(3);
    topic.cluster.await(isPatching::get);
    // The leader deletes the records, and then waits in vain for broker 3.
    assertThat(tryToDeleteBefore(15)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    topic.pass(10);
    assertThat(Defects.drain()).isEmpty();
    topic.disk(3).setFaults(FaultPlan.NONE);
    assertWritableAfter(40);
    assertThat(topic.read(3, 15)).containsAll(topic.acknowledged.subList(15, 30));
  }

  @Test
  void repairsThatBeginTogetherDoNotFillTheDisk() throws IOException {
    topic =
        new ReplicatedTopic(
            Map.of("min.insync.replicas", "2"), Map.of("log.disk.reserve.bytes", "50000000"));
    topic.paddingBytes = 500_000;
    List<String> names = List.of("a", "b", "c", "d");
    for (String name : names) {
      CreatableTopic compacted =
          new CreatableTopic()
              .name(name)
              .numPartitions(-1)
              .replicationFactor((short) -1)
              .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1, 2, 3))))
              .configs(List.of(new CreatableTopicConfig().name("cleanup.policy").value("compact")));
      topic.cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(compacted)));
      topic.pass(1);
      for (int i = 0; i < 24; i++) {
        assertThat(
                new Topics(topic.cluster.connect(1))
                    .produce(name, 0, topic.nextBatch())
                    .errorCode())
            .isZero();
      }
    }
    topic.stop(2);
    topic.disk(2).setCapacity(topic.disk(2).usedBytes() + 50_000_000 + 30_000_000);
    for (String name : names) {
      topic.damage(
          2,
          SimulatedBroker.LOG_DIR.resolve(name + "-0").resolve(FIRST_SEGMENT.getFileName()),
          "flip -1000");
    }
    topic.start(2);
    assertWritableAfter(40);
  }
}
