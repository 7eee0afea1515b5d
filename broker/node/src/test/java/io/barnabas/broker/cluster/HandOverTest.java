package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FOLDER;
import static io.barnabas.broker.cluster.ReplicatedTopic.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a replica with an unusable disk leaves the ISR, and rejoins when the disk recovers.
 * Time is simulated.
 */
@Tag("slow")
class HandOverTest {
  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("min.insync.replicas", "2"), Map.of("log.disk.reserve.bytes", "50000000"));

  @BeforeEach
  void produce() {
    topic.produce(5);
  }

  private void assertOutWithin(int node, int seconds) {
    topic.pass(seconds);
    assertThat(topic.partition().isr()).hasSize(2).doesNotContain(node);
    topic.produce(5);
    topic.pass(25);
    assertThat(topic.partition().isr()).doesNotContain(node);
  }

  private void fail(int node, Path below) {
    topic.disk(node).setFaults(it -> it.path().startsWith(below) ? Fault.FAIL : Fault.NONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void whenItsOnlyLogDirectoryFails(int node) {
    fail(node, SimulatedBroker.LOG_DIR);
    assertOutWithin(node, 2);

    topic.disk(node).setFaults(FaultPlan.NONE);
    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void whenItsDiskIsFull(int node) {
    try (Warnings warnings = new Warnings()) {
      topic.disk(node).setCapacity(40_000_000);
      assertOutWithin(node, 2);
      assertThat(warnings.with("/disk/data is full")).hasSize(1);
    }

    topic.disk(node).setCapacity(Long.MAX_VALUE);
    topic.assertHealed();
  }

  @Test
  void whenItsLogDoesNotOpen() {
    topic.stop(3, 2, 1);
    fail(1, FOLDER);
    topic.start(1, 2, 3);
    assertOutWithin(1, 2);

    topic.disk(1).setFaults(FaultPlan.NONE);
    topic.assertHealed();
  }

  @Test
  void whenItsDiskHangs() {
    topic.cluster.stallSyncs(1, 45 * SECOND_NS);
    topic.cluster.connect(1).send(9, Topics.request(-1, "t", Map.of(0, topic.nextBatch())));
    // The write gets no response, but the followers have the record.
    topic.acknowledged.add("value-0005");
    assertOutWithin(1, 12);

    topic.assertHealed();
  }

  @Test
  void whenItIsElectedWhileItsIdleDiskHangs() {
    topic.pass(2);
    topic.disk(2).setHung(true);
    topic.disk(1).setCapacity(40_000_000);
    topic.pass(35); // the ISR can't spare it, so its disk has to count as failed
    assertThat(topic.partition().leader()).isEqualTo(3);

    topic.disk(2).setHung(false);
    topic.disk(1).setCapacity(Long.MAX_VALUE);
    topic.assertHealed();
  }

  @Test
  void withAllDisksFullOneGoesOnServingReads() {
    IntStream.rangeClosed(1, 3).forEach(node -> topic.disk(node).setCapacity(40_000_000));
    topic.pass(3);
    int epoch = topic.partition().leaderEpoch();
    topic.pass(10);

    assertThat(topic.partition().leaderEpoch()).isEqualTo(epoch);
    assertThat(topic.read(topic.partition().leader())).isEqualTo(topic.acknowledged);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    IntStream.rangeClosed(1, 3).forEach(node -> topic.disk(node).setCapacity(Long.MAX_VALUE));
    topic.assertHealed();
  }
}
