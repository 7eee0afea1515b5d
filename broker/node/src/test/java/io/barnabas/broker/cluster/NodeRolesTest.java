package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that brokers, followers and a dedicated controller respond as Kafka's do. */
class NodeRolesTest {
  private final SimulatedCluster cluster = new SimulatedCluster(3);

  private List<MetadataResponsePartition> autoCreate() {
    cluster.start(2);
    cluster.await(
        cluster.begin(1, Map.of("num.partitions", "3", "default.replication.factor", "2")));
    cluster.await(() -> !partitions().isEmpty());
    return partitions();
  }

  private List<MetadataResponsePartition> partitions() {
    MetadataResponse response =
        cluster
            .connect(1)
            .ask(
                9,
                new MetadataRequest()
                    .topics(List.of(new MetadataRequestTopic().name("t")))
                    .allowAutoTopicCreation(true));
    return response.topics().getFirst().partitions();
  }

  @Test
  void anAutoCreatedTopicHasTheBrokersOwnDefaults() {
    assertThat(autoCreate()).hasSize(3).allMatch(it -> it.replicaNodes().size() == 2);
  }

  @Test
  void aFollowerDescribesItsProducers() {
    int leader = autoCreate().getFirst().leaderId();
    cluster.await(
        () ->
            new Topics(cluster.connect(leader)).produce("t", 0, Topics.batch(77, 0)).errorCode()
                == 0);
    var topic = new DescribeProducersRequest.TopicRequest().name("t").partitionIndexes(List.of(0));
    DescribeProducersResponse response =
        cluster.connect(3 - leader).ask(0, new DescribeProducersRequest().topics(List.of(topic)));
    assertThat(response.topics().getFirst().partitions().getFirst().activeProducers())
        .map(it -> it.producerId())
        .containsExactly(77L);
  }

  @Test
  void aControllerRefusesOtherEndpointTypes() {
    WireClient controller = new WireClient(cluster.world(), SimulatedCluster.CONTROLLER_PORT);
    DescribeClusterResponse old = controller.ask(0, new DescribeClusterRequest());
    DescribeClusterResponse unknown =
        controller.ask(1, new DescribeClusterRequest().endpointType((byte) 9));
    assertThat(old.errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code());
    assertThat(unknown.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE.code());
  }
}
