package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumers that read from a follower near them, and what leaders and followers have to share. */
class NearestReplicaTest {
  private static final String RACK_AWARE =
      "org.apache.kafka.common.replica.RackAwareReplicaSelector";
  private static final int VERSION = 12;

  private final SimulatedCluster cluster = new SimulatedCluster(5);

  /** Broker 1 leads; each broker has a rack of its own. */
  @BeforeEach
  void start() {
    IntStream.rangeClosed(1, 3)
        .mapToObj(
            id ->
                cluster.begin(
                    id, Map.of("broker.rack", "rack-" + id, "replica.selector.class", RACK_AWARE)))
        .toList()
        .forEach(cluster::await);
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1, 2, 3))));
    CreateTopicsResponse created =
        cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    assertThat(created.topics().getFirst().errorMessage()).isNull();
    // As in Kafka, the controller's response can overtake the metadata.
    cluster.await(() -> fetch(1, VERSION, "rack-1", 0).errorCode() == 0);
    produce();
    cluster.await(() -> fetch(3, VERSION, "rack-3", 0).highWatermark() == 1);
  }

  private void produce() {
    Topics topics = new Topics(cluster.connect(1));
    assertThat(Topics.error(topics.produce("t", 0, Topics.batch(10)))).isEqualTo(ErrorCode.NONE);
  }

  private static FetchRequest request(String rack, long offset, int maxWaitMs) {
    FetchPartition partition =
        new FetchPartition().fetchOffset(offset).currentLeaderEpoch(-1).partitionMaxBytes(1 << 20);
    return new FetchRequest()
        .maxWaitMs(maxWaitMs)
        .minBytes(1)
        .maxBytes(1 << 20)
        .sessionEpoch(-1)
        .rackId(rack)
        .topics(List.of(new FetchTopic().topic("t").partitions(List.of(partition))));
  }

  private static PartitionData only(FetchResponse response) {
    return response.responses().getFirst().partitions().getFirst();
  }

  private PartitionData fetch(int broker, int version, String rack, long offset) {
    return only(cluster.connect(broker).ask(version, request(rack, offset, 0)));
  }

  @Test
  void theLeaderNamesTheReplicaInTheConsumersRack() {
    PartitionData answer = fetch(1, VERSION, "rack-3", 0);
    assertThat(answer.preferredReadReplica()).isEqualTo(3);
    assertThat(answer.records().sizeBytes()).isZero();
    assertThat(fetch(1, VERSION, "rack-1", 0).preferredReadReplica()).isEqualTo(-1);
    assertThat(fetch(1, VERSION, "elsewhere", 0).records().sizeBytes()).isPositive();
    assertThat(fetch(1, VERSION, "", 0).records().sizeBytes()).isPositive();
  }

  @Test
  void aFollowerGivesCommittedRecordsToThoseWhoKnowThatItMay() {
    assertThat(fetch(3, VERSION, "", 0).records().sizeBytes()).isPositive();
    assertThat(fetch(3, 10, "", 0).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    assertThat(fetch(3, VERSION, "", 9).errorCode())
        .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
  }

  @Test
  void aConsumerThatWaitsAtAFollowerHearsAtOnceOfWhatIsCommitted() {
    WireClient consumer = cluster.connect(3);
    FetchRequest request = request("rack-3", 1, 30_000);
    consumer.send(VERSION, request);
    cluster.world().runFor(1_000_000_000);
    assertThat(consumer.hasAnswer()).isFalse();
    long sentNs = cluster.world().nowNs();
    produce();
    assertThat(only(consumer.receive(VERSION, request)).records().sizeBytes()).isPositive();
    assertThat(cluster.world().nowNs() - sentNs).isLessThan(300_000_000L);
  }

  private DeleteRecordsPartitionResult delete(long before, int timeoutMs) {
    DeleteRecordsTopic topic =
        new DeleteRecordsTopic()
            .name("t")
            .partitions(List.of(new DeleteRecordsPartition().offset(before)));
    DeleteRecordsResponse answer =
        cluster
            .connect(1)
            .ask(2, new DeleteRecordsRequest().topics(List.of(topic)).timeoutMs(timeoutMs));
    return answer.topics().getFirst().partitions().getFirst();
  }

  @Test
  void recordsAreDeletedWhenNoReplicaHasThemAnyMore() {
    produce();
    assertThat(delete(1, 10_000).lowWatermark()).isEqualTo(1);
    assertThat(fetch(2, VERSION, "", 0).errorCode())
        .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(fetch(3, VERSION, "", 1).logStartOffset()).isEqualTo(1);
  }

  @Test
  void whoDeletesRecordsIsToldWhenAFollowerDoesNotFollow() {
    cluster.link(2, 1).cut();
    assertThat(delete(1, 500).errorCode()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
  }
}
