package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker that comes back leads only if it has all that was acknowledged. */
class ReturningBrokerTest {
  private static final long SECOND_NS = 1_000_000_000;

  private final SimulatedCluster cluster = new SimulatedCluster(5);

  /** Leaves a topic with one record on two brokers, of which only broker 1 lives. */
  private void loseSecondReplica(String durability) {
    cluster.start(1, 2);
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(1)
            .replicationFactor((short) 2)
            .configs(
                List.of(
                    new CreatableTopicConfig().name("min.insync.replicas").value("2"),
                    new CreatableTopicConfig().name("durability").value(durability)));
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    cluster.world().runFor(2 * SECOND_NS);
    assertThat(produce(partition().leaderId()).errorCode()).isZero();
    cluster.world().runFor(2 * SECOND_NS);
    cluster.kill(2);
    cluster.await(() -> partition().isrNodes().equals(List.of(1)));
  }

  private MetadataResponsePartition partition() {
    MetadataResponse answer = cluster.connect(1).ask(9, new MetadataRequest().topics(null));
    return answer.topics().getFirst().partitions().getFirst();
  }

  private PartitionProduceResponse produce(int broker) {
    return new Topics(cluster.connect(broker)).produce("t", 0, Topics.batch(10));
  }

  @Test
  void withTooFewReplicasWritesAreRefusedAndReadsGoOn() {
    loseSecondReplica("journal");
    assertThat(Topics.error(produce(1))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    FetchRequest.FetchTopic wanted =
        new FetchRequest.FetchTopic()
            .topic("t")
            .partitions(List.of(new FetchRequest.FetchPartition().partitionMaxBytes(1_000)));
    FetchResponse read = cluster.connect(1).ask(11, new FetchRequest().topics(List.of(wanted)));
    assertThat(read.responses().getFirst().partitions().getFirst().records().sizeBytes())
        .isEqualTo(Topics.batch(10).remaining());
  }

  @ParameterizedTest
  @CsvSource({"journal, 1", "pagecache, -1"})
  void afterAPowerCutItLeadsOnlyWhatWasJournaled(String durability, int leader) {
    loseSecondReplica(durability);
    cluster.kill(1);
    cluster.start(1);
    assertThat(partition().leaderId()).isEqualTo(leader);
  }

  @Test
  void withANewDiskItWaitsForAnotherToLead() {
    loseSecondReplica("journal");
    cluster.wipe(1);
    cluster.start(1);
    assertThat(partition().leaderId()).isEqualTo(-1);
    cluster.start(2);
    cluster.await(() -> partition().isrNodes().size() == 2);
    cluster.world().runFor(SECOND_NS);
    assertThat(produce(partition().leaderId()).baseOffset()).isEqualTo(1);
  }

  /** Each snapshot begins a segment, and a fetch ends with its segment. */
  @Test
  void itKeepsItsLogsThoughTheMetadataComeInPieces() {
    cluster.kill(SimulatedCluster.CONTROLLER);
    cluster.await(
        cluster.begin(
            SimulatedCluster.CONTROLLER,
            Map.of("metadata.log.max.record.bytes.between.snapshots", "100")));
    cluster.start(1);
    cluster.stop(1);
    cluster.start(1);
    Topics topics = new Topics(cluster.connect(1));
    IntStream.range(0, 20).forEach(i -> topics.create("earlier-" + i, 1));
    topics.create("t", 1);
    cluster.await(() -> produce(1).errorCode() == 0);
    cluster.kill(1);
    cluster.start(1);
    assertThat(produce(1).baseOffset()).isEqualTo(1);
  }

  @Test
  void itAnswersNobodyBeforeItIsRegistered() {
    cluster.start(1);
    CompletableFuture<Broker> successor = cluster.begin(2, Map.of("node.id", "1"));
    cluster.world().runFor(3 * SECOND_NS);
    WireClient early = cluster.connect(2);
    early.send(9, new MetadataRequest());
    early.awaitClosed();
    cluster.kill(1);
    cluster.await(successor);
    MetadataResponse answer = cluster.connect(2).ask(9, new MetadataRequest());
    assertThat(answer.brokers())
        .extracting(MetadataResponseBroker::port)
        .containsExactly(SimulatedCluster.port(2));
  }
}
