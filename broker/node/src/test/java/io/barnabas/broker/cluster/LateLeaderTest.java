package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower that hears of an election before the new leader does is refused at first. */
class LateLeaderTest {
  private static final long MS_NS = 1_000_000;

  private final SimulatedCluster cluster = new SimulatedCluster(3);

  @Test
  void producersDoNotWaitForTheFetchOfAnIdlePartition() {
    cluster.start(1, 2, 3);
    create("idle", List.of(2, 3));
    create("busy", List.of(1, 2, 3));
    cluster.world().runFor(1_000 * MS_NS);
    cluster.link(SimulatedCluster.CONTROLLER, 2).slowBy(20 * MS_NS);

    long killedNs = cluster.world().nowNs();
    cluster.kill(1);
    Topics leader = new Topics(cluster.connect(2));
    cluster.await(
        () -> Topics.error(leader.produce("busy", 0, Topics.batch(10))) == ErrorCode.NONE);

    assertThat(cluster.world().nowNs() - killedNs)
        .as("less than replica.fetch.wait.max.ms, in simulated time")
        .isLessThan(500 * MS_NS);
  }

  private void create(String name, List<Integer> replicas) {
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(replicas)));
    cluster.connect(2).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
  }
}
