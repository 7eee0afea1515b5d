package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The controller knows on which disk each replica is. Broker 1 has two. */
class ReplicaDirectoriesTest {
  private static final Path SECOND = SimulatedBroker.ROOT.resolve("second");
  private static final Map<String, String> TWO_DISKS =
      Map.of("log.dirs", SimulatedBroker.LOG_DIR + "," + SECOND);

  private final SimulatedCluster cluster = new SimulatedCluster(5);
  private ClusterImage image;

  @BeforeEach
  void putAPartitionOnEachDisk() {
    cluster.await(cluster.begin(2, Map.of())).follow(it -> image = it);
    cluster.await(cluster.begin(1, TWO_DISKS));
    create("t");
    cluster.await(
        () ->
            image.topics().find("t") != null
                && directories().equals(image.brokers().get(1).logDirs()));
  }

  private void create(String name) {
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(
                Stream.of(0, 1)
                    .map(
                        it ->
                            new CreatableReplicaAssignment()
                                .partitionIndex(it)
                                .brokerIds(List.of(1, 2)))
                    .toList());
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
  }

  private List<PartitionImage> partitions() {
    return image.topics().find("t").partitions();
  }

  private List<Uuid> directories() {
    return partitions().stream().map(it -> it.replicaSet().directoryOf(1)).toList();
  }

  private MetadataResponsePartition secondAsToldBy(int broker) {
    MetadataResponse answer = cluster.connect(broker).ask(9, new MetadataRequest().topics(null));
    return answer.topics().getFirst().partitions().get(1);
  }

  private void failSecondDisk() {
    cluster.volume(1).setFaults(it -> it.path().startsWith(SECOND) ? Fault.FAIL : Fault.NONE);
  }

  @Test
  void anotherLeadsWhatWasOnAFailedDiskUntilThatWorksAgain() {
    long epoch = image.brokers().get(1).epoch();
    failSecondDisk();
    cluster.await(() -> partitions().get(1).leader() == 2);
    assertThat(partitions())
        .extracting(PartitionImage::isr)
        .containsExactly(List.of(1, 2), List.of(2));
    assertThat(image.brokers().get(1).logDirs()).hasSize(1);
    cluster.await(() -> secondAsToldBy(1).leaderId() == 2);
    assertThat(secondAsToldBy(2).offlineReplicas()).containsExactly(1);
    cluster.volume(1).setFaults(FaultPlan.NONE);
    cluster.await(
        () -> partitions().get(1).leader() == 1 && image.brokers().get(1).logDirs().size() == 2);
    assertThat(image.brokers().get(1).epoch()).isEqualTo(epoch);
  }

  @Test
  void whatIsMissingAtTheStartIsToldAsLost() {
    cluster.kill(1);
    failSecondDisk();
    cluster.await(cluster.begin(1, TWO_DISKS));
    cluster.await(
        () ->
            directories().get(1).equals(ReplicaSet.LOST_DIRECTORY)
                && partitions().get(0).isr().contains(1));
    assertThat(partitions().get(1).isr()).containsExactly(2);
  }
}
