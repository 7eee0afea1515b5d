package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.peer.ImageBrokers;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.MisroutedException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.replication.Brokers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests requests whose response depends on the sending node or the intended recipient. */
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
}
