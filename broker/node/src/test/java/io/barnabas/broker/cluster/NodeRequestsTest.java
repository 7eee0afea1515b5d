package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.MisroutedException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.replication.Brokers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests whose answer depends on which node asks, or is meant. */
class NodeRequestsTest {
  private static SimulatedQuorum quorum() {
    SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);
    cluster.start(1, 2, 3);
    return cluster;
  }

  @Test
  void nodesAreNotMistakenForEachOther() {
    SimulatedQuorum cluster = quorum();
    Brokers brokers = new ImageBrokers(1, "PLAINTEXT", () -> cluster.image(1));
    Shard shard = cluster.process(1).shards().getFirst();
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    shard.execute(
        () ->
            Stages.whenDone(
                brokers
                    .channelTo(2, brokers.addressOf(3), shard, cluster.process(1).transport())
                    .ask(new MetadataRequest(), MetadataResponse.class, 5_000),
                (_, why) -> failure.complete(why)));
    assertThat(cluster.await(failure)).isInstanceOf(MisroutedException.class);

    var greeting = new ApiVersionsRequest().clientSoftwareName("a").clientSoftwareVersion("1");
    ApiVersionsResponse ofController =
        cluster.connectToController(2).ask(5, greeting.clusterId("other").nodeId(2));
    assertThat(ofController.errorCode()).isEqualTo(ErrorCode.REBOOTSTRAP_REQUIRED.code());
  }

  @Test
  void aVoterCannotBeUnregistered() {
    SimulatedQuorum cluster = quorum();
    for (int voter = 1; voter <= 3; voter++) {
      UnregisterControllerResponse response =
          cluster.connect(1).ask(0, new UnregisterControllerRequest().controllerId(voter));
      assertThat(response.errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code());
      assertThat(response.errorMessage()).contains("is a voter");
    }
  }

  private static ListOffsetsPartitionResponse listOffset(
      SimulatedCluster cluster, long timestamp, ListOffsetsRequest request) {
    var wanted = List.of(new ListOffsetsPartition().timestamp(timestamp));
    request.topics(List.of(new ListOffsetsTopic().name("t").partitions(wanted)));
    ListOffsetsResponse response = cluster.connect(1).ask(11, request);
    return response.topics().getFirst().partitions().getFirst();
  }

  @Test
  void aTieredLookUpEndsWithTheTimeOutOfItsRequest() {
    TieredTopic tiered = new TieredTopic().fill(31);
    tiered.bucket.delay(150_000_000, 150_000_000);

    var request = new ListOffsetsRequest().replicaId(-1);
    assertThat(listOffset(tiered.cluster, 0, request.timeoutMs(100)).errorCode())
        .isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    assertThat(listOffset(tiered.cluster, 0, request.timeoutMs(10_000)).errorCode()).isZero();
  }
}
