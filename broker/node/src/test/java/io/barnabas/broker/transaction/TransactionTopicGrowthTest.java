package io.barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionTopicGrowthTest {
  private final SimulatedCluster cluster = new SimulatedCluster(3);

  private String minInsyncReplicas() {
    DescribeConfigsResource topic =
        new DescribeConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName("__transaction_state")
            .configurationKeys(List.of("min.insync.replicas"));
    DescribeConfigsResponse response =
        cluster.connect(1).ask(4, new DescribeConfigsRequest().resources(List.of(topic)));
    return response.results().getFirst().configs().getFirst().value();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theMinimumOfInSyncReplicasGrowsWithTheTopic(boolean oneByOne) {
    cluster.start(1);
    new TransactionalProducer(cluster.world(), cluster.connect(1), "payments");
    assertThat(minInsyncReplicas()).isEqualTo("1");

    if (oneByOne) {
      cluster.start(2);
      cluster.world().runFor(3_000_000_000L);
      cluster.start(3);
    } else {
      cluster.start(2, 3);
    }
    cluster.world().runFor(3_000_000_000L);

    assertThat(minInsyncReplicas()).isEqualTo("2");
  }
}
