package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A partition of the brokers 1 and 2 that is given to broker 3. */
@Tag("slow")
class MovedPartitionTest {
  private static final Path LOG = SimulatedBroker.LOG_DIR.resolve("t-0");

  private final SimulatedCluster cluster = new SimulatedCluster(11);

  @BeforeEach
  void start() {
    cluster.start(1, 2, 3);
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1, 2))));
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    produceTo(1);
  }

  private void produceTo(int broker) {
    Topics topics = new Topics(cluster.connect(broker));
    // The broker may have yet to hear of the topic.
    cluster.await(() -> Topics.error(topics.produce("t", 0, Topics.batch(10))) == ErrorCode.NONE);
  }

  private void move(int through, Integer... replicas) {
    AlterPartitionReassignmentsRequest request =
        new AlterPartitionReassignmentsRequest()
            .topics(
                List.of(
                    new ReassignableTopic()
                        .name("t")
                        .partitions(
                            List.of(new ReassignablePartition().replicas(List.of(replicas))))));
    AlterPartitionReassignmentsResponse answer = cluster.connect(through).ask(1, request);
    assertThat(answer.responses().getFirst().partitions().getFirst().errorMessage()).isNull();
  }

  private boolean isMoving() {
    ListPartitionReassignmentsResponse answer =
        cluster.connect(3).ask(0, new ListPartitionReassignmentsRequest().topics(null));
    return !answer.topics().isEmpty();
  }

  private MetadataResponsePartition seenBy(int broker) {
    MetadataResponse answer =
        cluster
            .connect(broker)
            .ask(
                9,
                new MetadataRequest()
                    .topics(List.of(new MetadataRequestTopic().name("t")))
                    .allowAutoTopicCreation(false));
    return answer.topics().getFirst().partitions().getFirst();
  }

  private boolean hasLog(int broker) {
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    cluster.lane(broker).submit(volume -> volume.exists(LOG)).thenAccept(found::complete);
    return cluster.await(found);
  }

  @Test
  void theNewBrokerLeadsWithAllRecordsAndTheOldOnesKeepNothing() {
    move(2, 3);
    cluster.await(() -> !isMoving());
    cluster.await(() -> seenBy(3).leaderId() == 3);
    produceTo(3);
    assertThat(seenBy(3).replicaNodes()).containsExactly(3);
    cluster.await(() -> !hasLog(1) && !hasLog(2));
    assertThat(hasLog(3)).isTrue();
  }

  private void set(int type, String resource, String... namesAndValues) {
    List<AlterableConfig> configs = new ArrayList<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      configs.add(new AlterableConfig().name(namesAndValues[i]).value(namesAndValues[i + 1]));
    }
    IncrementalAlterConfigsResponse answer =
        cluster
            .connect(1)
            .ask(
                1,
                new IncrementalAlterConfigsRequest()
                    .resources(
                        List.of(
                            new AlterConfigsResource()
                                .resourceType((byte) type)
                                .resourceName(resource)
                                .configs(configs))));
    assertThat(answer.responses().getFirst().errorMessage()).isNull();
  }

  private void writeFourMegabytes() {
    Topics topics = new Topics(cluster.connect(1));
    for (int i = 0; i < 40; i++) {
      topics.produce("t", 0, Topics.batch(100_000));
    }
  }

  @Test
  void aMoveWithoutAThrottleIsLimitedAndEndsThoughProducersAreFasterThanTheLimit() {
    writeFourMegabytes();
    set(4, "", "replica.move.max.bytes.per.second", "300000");
    Topics topics = new Topics(cluster.connect(1));
    long beginNs = cluster.world().nowNs();

    move(1, 1, 3);
    cluster.await(
        () -> {
          topics.produce("t", 0, Topics.batch(100_000));
          cluster.world().runFor(100_000_000);
          return !isMoving();
        });

    assertThat(cluster.world().nowNs() - beginNs).isBetween(6_000_000_000L, 20_000_000_000L);
  }

  @Test
  void aMoveWaitsUntilItsTargetHasRoom() {
    cluster.volume(3).setCapacity(1L << 40);
    cluster.stop(3);
    cluster.await(cluster.begin(3, Map.of("log.disk.reserve.bytes", Long.toString(1L << 40))));
    cluster.world().runFor(2_000_000_000L);

    move(1, 1, 3);
    cluster.world().runFor(15_000_000_000L);
    assertThat(isMoving()).isTrue();
    produceTo(1);

    cluster.volume(3).setCapacity(1L << 41);
    cluster.await(() -> !isMoving());
  }

  @Test
  void aFollowerTellsOfItsLog() {
    DescribeLogDirsResponse answer =
        cluster.connect(2).ask(4, new DescribeLogDirsRequest().topics(null));
    assertThat(
            answer.results().getFirst().topics().getFirst().partitions().getFirst().partitionSize())
        .isPositive();
  }

  @Test
  void thePreferredReplicaLeadsAgainWhenItLacksMoreThanATenthOfItsShare() {
    cluster.stop(SimulatedCluster.CONTROLLER);
    cluster.await(
        cluster.begin(
            SimulatedCluster.CONTROLLER, Map.of("leader.imbalance.per.broker.percentage", "10")));
    cluster.world().runFor(5_000_000_000L);
    CreatableTopic others =
        new CreatableTopic().name("others").numPartitions(27).replicationFactor((short) 1);
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(others)));

    move(1, 2, 1);
    cluster.world().runFor(45_000_000_000L);
    assertThat(seenBy(1).leaderId()).isEqualTo(1);

    new Topics(cluster.connect(1)).delete("others");
    cluster.await(() -> seenBy(1).leaderId() == 2);
  }

  @Test
  void aMoveIsNoFasterThanItsThrottle() {
    writeFourMegabytes();
    set(2, "t", "follower.replication.throttled.replicas", "0:3");
    set(4, "3", "follower.replication.throttled.rate", "500000");
    long beginNs = cluster.world().nowNs();
    move(1, 3, 2);
    cluster.await(() -> !isMoving());
    assertThat(cluster.world().nowNs() - beginNs).isBetween(3_000_000_000L, 12_000_000_000L);

    set(2, "t", "leader.replication.throttled.replicas", "*");
    set(4, "3", "leader.replication.throttled.rate", "500000");
    beginNs = cluster.world().nowNs();
    move(1, 3, 1);
    cluster.await(() -> !isMoving());
    assertThat(cluster.world().nowNs() - beginNs).isBetween(3_000_000_000L, 12_000_000_000L);
  }

  @Test
  void aBrokerThatWasAwayDeletesWhatOthersWereGiven() {
    cluster.stop(2);
    move(1, 3);
    cluster.await(() -> !isMoving());
    cluster.start(2);
    assertThat(hasLog(2)).isFalse();
    move(2, 2, 3);
    cluster.await(() -> seenBy(3).isrNodes().size() == 2);
    assertThat(hasLog(2)).isTrue();
  }

  /** Two logs on the same files would each lack what the other has; only one would be closed. */
  @Test
  void aPartitionThatComesAndGoesWhileTheDiskFailsHasOneLog() {
    move(1, 1, 2, 3);
    cluster.await(() -> seenBy(1).isrNodes().size() == 3);
    cluster.stop(3);
    cluster.start(3);
    cluster.await(() -> seenBy(1).isrNodes().size() == 3);
    move(1, 1, 2);
    cluster.await(() -> !hasLog(3));

    cluster
        .volume(3)
        .setFaults(
            operation ->
                operation.path().toString().contains("-checkpoint") ? Fault.FAIL : Fault.NONE);
    move(1, 1, 2, 3);
    cluster.world().runFor(100_000_000);
    move(1, 1, 2);
    cluster.world().runFor(100_000_000);
    move(1, 1, 2, 3);
    cluster.world().runFor(100_000_000);
    AtomicInteger logsMade = new AtomicInteger();
    cluster
        .volume(3)
        .setFaults(
            operation -> {
              if (operation.kind() == Kind.WRITE
                  && operation.path().equals(LOG.resolve("partition.metadata"))) {
                logsMade.incrementAndGet();
              }
              return Fault.NONE;
            });
    cluster.await(() -> seenBy(1).isrNodes().size() == 3);
    cluster.world().runFor(5_000_000_000L);
    assertThat(logsMade).hasValue(1);
  }
}
