package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateReplicaTest {
  /**
   * Such a log would accept records that the shutdown never flushes, and the next start would skip
   * the journal.
   */
  @Test
  void aPartitionThatComesDuringTheShutdownGetsNoLog() {
    SimulatedWorld world = new SimulatedWorld(1);
    SimulatedVolume volume = world.newVolume(Path.of("/data"));
    ShardPartitions partitions =
        new ShardPartitions(LoneBroker.on(world.start(volume, 1).shards().getFirst()));
    LogIdentity late =
        new LogIdentity(Path.of("/data/t-0"), new TopicPartition("t", 0), new Uuid(1, 2));
    Assignment own = new Assignment(1, 0, 0, List.of(1), List.of(1));

    partitions.close();
    partitions.host(
        PartitionPlace.fresh(late),
        new ReplicaTerms(own, 1, LogConfig.DEFAULT, false, false, false));
    world.runFor(1_000_000_000);

    assertThat(partitions.logs()).isEmpty();
    assertThat(volume.exists(late.folder())).isFalse();
  }

  /**
   * Checkpoint files are rewritten in full, and the process may be killed before the final rewrite.
   */
  @Test
  void aCheckpointDuringTheShutdownLeavesNoLogOut() {
    SimulatedWorld world = new SimulatedWorld(1);
    ShardPartitions partitions =
        new ShardPartitions(
            LoneBroker.on(world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst()));
    LogIdentity identity =
        new LogIdentity(Path.of("/data/t-0"), new TopicPartition("t", 0), new Uuid(1, 2));
    Assignment own = new Assignment(1, 0, 0, List.of(1), List.of(1));
    partitions.host(
        PartitionPlace.fresh(identity),
        new ReplicaTerms(own, 1, LogConfig.DEFAULT, false, false, false));
    world.runFor(1_000_000_000);

    partitions.close();

    assertThat(partitions.offsets()).map(CheckpointedOffsets::identity).containsExactly(identity);
  }
}
