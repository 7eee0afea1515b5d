package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the replication factor and the minimum of topics that set neither. Time is simulated. */
class DefaultReplicationTest {
  private final SimulatedCluster cluster = new SimulatedCluster(3).withShards(1);
  private ClusterImage image;

  private void startFirst() {
    cluster.await(cluster.begin(1, Map.of())).follow(it -> image = it);
  }

  private void create(String name, int factor, CreatableTopicConfig... configs) {
    var topic = new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) factor);
    cluster
        .connect(1)
        .ask(7, new CreateTopicsRequest().topics(List.of(topic.configs(List.of(configs)))));
    pass(1);
  }

  private void reassign(String name, Integer... replicas) {
    var partition = new ReassignablePartition().replicas(List.of(replicas));
    var topic = new ReassignableTopic().name(name).partitions(List.of(partition));
    cluster.connect(1).ask(0, new AlterPartitionReassignmentsRequest().topics(List.of(topic)));
    pass(2);
  }

  private void pass(int seconds) {
    cluster.world().runFor(seconds * ReplicatedTopic.SECOND_NS);
  }

  private PartitionImage partition(String name) {
    return image.topics().find(name).partitions().getFirst();
  }

  private ErrorCode produce(String name) {
    return Topics.error(
        new Topics(cluster.connect(partition(name).leader())).produce(name, 0, Topics.batch(10)));
  }

  private String shownMinimum(String name) {
    var resource =
        new DescribeConfigsResource()
            .resourceType((byte) 2)
            .resourceName(name)
            .configurationKeys(List.of("min.insync.replicas"));
    DescribeConfigsResponse response =
        cluster.connect(1).ask(4, new DescribeConfigsRequest().resources(List.of(resource)));
    return response.results().getFirst().configs().getFirst().value();
  }

  @Test
  void aTopicGrowsWithItsClusterUnlessSomebodyChoseItsFactor() {
    startFirst();
    create("unset", -1);
    create("chosen", 1);

    for (int brokers = 2; brokers <= 4; brokers++) {
      assertThat(produce("unset")).isEqualTo(ErrorCode.NONE);
      cluster.start(brokers);
      pass(5);
      assertThat(partition("unset").isr()).hasSize(Math.min(3, brokers));
    }

    assertThat(partition("chosen").replicas()).containsExactly(1);
    assertThat(List.of(shownMinimum("unset"), shownMinimum("chosen"))).containsExactly("2", "1");
  }

  @Test
  void aReassignmentToFewerReplicasIsNotUndone() {
    startFirst();
    create("t", -1);
    cluster.start(2);
    pass(5);

    reassign("t", 1);
    cluster.start(3);
    cluster.kill(SimulatedCluster.CONTROLLER);
    cluster.start(SimulatedCluster.CONTROLLER);
    pass(10);

    assertThat(partition("t").replicas()).containsExactly(1);
  }

  @Test
  void oneOfThreeReplicasAcknowledgesNothingUnlessThatIsAskedFor() {
    startFirst();
    cluster.start(2, 3);
    create("unset", -1);
    create("chosen", -1, new CreatableTopicConfig().name("min.insync.replicas").value("1"));

    cluster.stop(3);
    pass(1);
    assertThat(produce("unset")).isEqualTo(ErrorCode.NONE);
    create("later", -1);
    assertThat(partition("later").replicas()).as("a broker that is down counts").hasSize(3);
    cluster.stop(2);
    pass(1);

    assertThat(produce("unset")).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    assertThat(produce("chosen")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void writesGoOnWhileReplicasAreAdded() {
    startFirst();
    create("t", 1, new CreatableTopicConfig().name("min.insync.replicas").value("2"));
    cluster.start(2, 3);
    cluster.link(2, 1).cut();
    cluster.link(3, 1).cut();

    reassign("t", 1, 2, 3);

    assertThat(partition("t").isr()).containsExactly(1);
    assertThat(produce("t")).isEqualTo(ErrorCode.NONE);
  }
}
