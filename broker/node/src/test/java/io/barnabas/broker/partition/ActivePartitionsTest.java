package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOrigin;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ActivePartitionsTest {
  private static final TopicPartition USED = new TopicPartition("t", 7);

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedVolume volume = world.newVolume(Path.of("/data"));
  private final ShardPartitions partitions =
      new ShardPartitions(LoneBroker.on(world.start(volume, 1).shards().getFirst()));
  private final ActivePartitions active = partitions.active();
  private final ReplicaFaults faults = new ReplicaFaults();
  private final AppendAllowances rooms = new AppendAllowances();

  @BeforeEach
  void hostManyUntilAllAreIdle() {
    partitions.join(rooms, faults);
    for (int i = 0; i < ActivePartitions.LARGE_NODE; i++) {
      var identity =
          new LogIdentity(Path.of("/data/t-" + i), new TopicPartition("t", i), new Uuid(1, 2));
      partitions.host(PartitionPlace.fresh(identity), LoneBroker.leads(0));
    }
    partitions.watchDisks(5_000);
    pass(5);
    assertThat(active.list()).isEmpty();
  }

  private ActivePartitions.Changes takeChanges() {
    return active.takeChanges(Path.of("/data"));
  }

  private void pass(int seconds) {
    world.runFor(seconds * 1_000_000_000L);
  }

  private void append() {
    long nowMs = partitions.shard().clock().wallMs();
    ByteBuffer batch =
        new RecordBatchBuilder()
            .producer(1, (short) 0, 0)
            .add(nowMs, null, ByteBuffer.allocate(1))
            .add(nowMs, null, ByteBuffer.allocate(1))
            .build();
    partitions.askToAppend(
        USED, batch.remaining(), leader -> leader.log().append(batch, 0, AppendOrigin.CLIENT));
  }

  @Test
  void aUsedPartitionGetsItsLimitsAndCountsUntilItIsDeleted() {
    List<TopicPartition> limited = new ArrayList<>();
    active.limitBy(log -> limited.add(log.topicPartition()));
    takeChanges();

    append();
    assertThat(limited).containsExactly(USED);
    pass(5);

    assertThat(active.list()).isEmpty();
    assertThat(takeChanges().offsets()).extracting(it -> it.highWatermark()).containsExactly(2L);
    assertThat(takeChanges().offsets()).isEmpty();
    assertThat(active.measure().producerBytes()).isPositive();
    partitions.delete(USED);
    assertThat(takeChanges().gone()).containsExactly(USED);
    assertThat(active.measure().producerBytes()).isZero();
  }

  @Test
  void theFlushOfAnIdleLogIsSeenWithinAMinute() {
    append();
    pass(5);
    takeChanges();

    partitions.logs().forEach(PartitionLog::flush);
    pass(60);

    assertThat(takeChanges().offsets()).extracting(it -> it.recoveryPoint()).containsExactly(1L);
  }

  @Test
  void oneHungWriteSuspendsTheIdlePartitionsUntilItEnds() {
    volume.setHung(true);
    append();
    pass(7);
    assertThat(faults.all()).hasSize(ActivePartitions.LARGE_NODE);

    volume.setHung(false);
    pass(5);
    assertThat(faults.all()).isEmpty();
    assertThat(active.list()).isEmpty();
  }

  @Test
  void aFailedReplicaLeavesTheOthersIdle() {
    takeChanges();
    // Append to the logs directly, so that only a periodic check can notice the change.
    for (PartitionLog log : partitions.logs()) {
      var batch = new RecordBatchBuilder().add(0, null, ByteBuffer.allocate(1));
      log.append(batch.build(), 0, AppendOrigin.CLIENT);
    }
    pass(10);
    PartitionLog failed = partitions.logs().getFirst();
    failed.takeOffline(new IOException("a bad sector"));
    volume.setHung(true); // keeps the failed log from reopening
    pass(3);

    assertThat(faults.all()).containsOnlyKeys(failed.topicPartition());
    assertThat(takeChanges().offsets().size()).isLessThan(ActivePartitions.LARGE_NODE / 2);
  }

  @Test
  void oneRefusedWriteSuspendsTheIdlePartitionsUntilThereIsRoom() {
    rooms.allow(Path.of("/data"), 0, AppendAllowances.Capacity.UNKNOWN);
    append();
    pass(3);
    assertThat(faults.all()).hasSize(ActivePartitions.LARGE_NODE);

    rooms.allow(Path.of("/data"), 1 << 30, AppendAllowances.Capacity.UNKNOWN);
    pass(5);
    assertThat(faults.all()).isEmpty();
    assertThat(active.list()).isEmpty();
  }

  @Test
  void idlePartitionsAreNeverVisitedAllAtOnce() {
    List<PartitionLog> visited = new ArrayList<>();
    active.activateNext(60);
    active.limitBy(visited::add);
    assertThat(visited).hasSize(Math.ceilDiv(ActivePartitions.LARGE_NODE, 60));
  }

  @Test
  void producersExpireInEveryPartitionOfALargeShard() {
    for (PartitionLog log : partitions.logs()) {
      var batch =
          new RecordBatchBuilder().producer(1, (short) 0, 0).add(0, null, ByteBuffer.allocate(1));
      log.append(batch.build(), 0, AppendOrigin.CLIENT);
    }
    pass(30);
    assertThat(partitions.logs()).allMatch(log -> log.producers().count() == 1);
    partitions.expireProducersEvery(2_000);
    pass(3);
    assertThat(partitions.logs()).allMatch(log -> log.producers().count() == 0);
  }
}
