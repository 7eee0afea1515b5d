package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition continues on a log that lacks acknowledged records, and reuses their offsets. */
@Tag("slow")
class LostTailTest {
  private static final byte UNCLEAN = 1;

  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("min.insync.replicas", "1", "segment.ms", "1000"),
          Map.of("offsets.topic.num.partitions", "1", "offsets.topic.replication.factor", "4"));

  /** Leaves offsets 5 to 14, in two segments, on broker 1 only. */
  private void leaveLeaderAlone() {
    topic.produce(5);
    topic.stop(2, 3);
    topic.produce(5);
    topic.pass(2);
    topic.produce(5);
  }

  private void electUncleanly() {
    topic.start(2, 3);
    topic.cluster.await(() -> topic.partition().leader() < 0);
    var wanted = new ElectLeadersRequest.TopicPartitions().topic("t").partitions(List.of(0));
    topic
        .cluster
        .connect(2)
        .ask(2, new ElectLeadersRequest().electionType(UNCLEAN).topicPartitions(List.of(wanted)));
    topic.cluster.await(() -> topic.partition().isr().size() == 2);
    topic.acknowledged.subList(5, topic.acknowledged.size()).clear();
  }

  private List<Long> offsetsSetAside(int node) throws IOException {
    List<Long> offsets = new ArrayList<>();
    for (Path folder : topic.quarantined(node)) {
      for (Volume.Entry file : topic.disk(node).list(folder)) {
        if (file.name().endsWith(".log")) {
          RecordBatches.whole(topic.disk(node).readFully(folder.resolve(file.name())))
              .forEach(it -> offsets.add(it.baseOffset()));
        }
      }
    }
    return offsets;
  }

  @ParameterizedTest
  @ValueSource(strings = {"hangs", "stops", "crashes", "loses its checkpoint"})
  void theOldLeaderSetsItsRecordsAsideAfterAnUncleanElection(String how) throws IOException {
    leaveLeaderAlone();
    switch (how) {
      case "hangs" -> topic.cluster.pause(1, 40 * ReplicatedTopic.SECOND_NS);
      case "stops" -> topic.stop(1);
      default -> topic.kill(1);
    }
    electUncleanly();
    topic.produce(3);
    if (how.startsWith("loses")) {
      topic.disk(1).delete(SimulatedBroker.LOG_DIR.resolve("replication-offset-checkpoint"));
    }
    if (!how.equals("hangs")) {
      topic.start(1);
    }

    topic.assertHealed();
    assertThat(offsetsSetAside(1))
        .doesNotHaveDuplicates()
        .containsAll(LongStream.range(5, 15).boxed().toList());
  }

  @Test
  void aHungLeaderKeepsWhatItHasAcknowledgedAlone() throws IOException {
    writeUnreplicated();
    topic.cluster.pause(1, 20 * ReplicatedTopic.SECOND_NS);
    continueWithoutLeader();

    topic.assertHealed();
    assertThat(offsetsSetAside(1)).containsExactly(5L);
  }

  @Test
  void anOrdinaryFailoverSetsNothingAside() throws IOException {
    writeUnreplicated();
    topic.kill(1);
    continueWithoutLeader();
    topic.start(1);

    topic.assertHealed();
    assertThat(topic.quarantined(1)).isEmpty();
  }

  /** Offset 5 is acknowledged with acks=1. */
  private void writeUnreplicated() {
    topic.produce(5);
    topic.cluster.link(1, 2).cut();
    topic.cluster.link(1, 3).cut();
    topic.cluster.connect(1).ask(9, Topics.request(1, "t", Map.of(0, topic.nextBatch())));
  }

  private void continueWithoutLeader() {
    topic.cluster.await(() -> topic.partition().leader() != 1);
    topic.pass(1);
    topic.cluster.link(1, 2).heal();
    topic.cluster.link(1, 3).heal();
    topic.produce(1);
  }

  @Test
  void aGroupReadsAllThatFollowsAnUncleanElection() {
    GroupTestClient group = new GroupTestClient(topic);
    group.commit("t", 0);
    leaveLeaderAlone();
    group.commit("t", 15);
    topic.kill(1);
    electUncleanly();
    topic.produce(20);

    assertThat(group.committed("t")).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"folder, 0", "end, 9"})
  void aGroupReadsAllThatFollowsTheLossOfAnOnlyReplica(String lost, long end) throws IOException {
    Path folder = SimulatedBroker.LOG_DIR.resolve("only-0");
    topic.create("only", Map.of(), List.of(3));
    for (int i = 0; i < 10; i++) {
      new Topics(topic.cluster.connect(3)).produce("only", 0, topic.nextBatch());
    }
    GroupTestClient group = new GroupTestClient(topic);
    group.commit("only", 10);
    group.commit("t", 7);
    topic.stop(3);
    if (lost.equals("folder")) {
      topic.disk(3).deleteRecursively(folder);
    } else {
      topic.damage(3, folder.resolve("00000000000000000000.log"), "truncate -81");
    }
    topic.start(3);
    topic.pass(3);

    assertThat(
            Topics.error(
                new Topics(topic.cluster.connect(3)).produce("only", 0, topic.nextBatch())))
        .isEqualTo(ErrorCode.NONE);
    assertThat(group.committed("only")).isEqualTo(end);
    assertThat(group.committed("t")).isEqualTo(7);
  }
}
