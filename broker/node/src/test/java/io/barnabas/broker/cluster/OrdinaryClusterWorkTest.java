package io.barnabas.broker.cluster;

import static io.barnabas.broker.simulated.SimulatedBroker.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that routine operations on the nodes of a Kafka cluster trigger no safeguard. */
@Tag("slow")
class OrdinaryClusterWorkTest {
  private static final String OFFSETS = "__consumer_offsets";

  private final SimulatedQuorum quorum = SimulatedQuorum.growing(3);
  private final Map<String, String> settings =
      new HashMap<>(
          Map.of("offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));

  private void runFor(long seconds) {
    quorum.world().runFor(seconds * 1_000_000_000);
  }

  private void startWithOrders(int nodes) {
    for (int node = 1; node <= nodes; node++) {
      quorum.start(node, settings);
    }
    runFor(10);
    new Topics(quorum.connect(1)).create("orders", 1);
    reassign("orders", IntStream.rangeClosed(1, nodes).boxed().toArray(Integer[]::new));
    assertThat(produce()).isZero();
  }

  private PartitionImage partition(String topic) {
    return quorum.image(1).topics().findPartition(topic, 0);
  }

  private long produce() {
    return produce(quorum.connect(partition("orders").leader()));
  }

  private static long produce(WireClient leader) {
    return new Topics(leader).produce("orders", 0, Topics.batch(10)).baseOffset();
  }

  private void end(int node, boolean isKilled) {
    if (isKilled) {
      quorum.kill(node);
    } else {
      quorum.stop(node);
    }
    quorum.volume(node).restart();
  }

  private void reassign(String topic, Integer... replicas) {
    var partition = new ReassignablePartition().replicas(List.of(replicas));
    var wish = new ReassignableTopic().name(topic).partitions(List.of(partition));
    quorum
        .connect(1)
        .ask(0, new AlterPartitionReassignmentsRequest().timeoutMs(10_000).topics(List.of(wish)));
    runFor(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOnlyNodeComesBackAtOtherAddresses(boolean isKilled) {
    startWithOrders(1);
    end(1, isKilled);
    settings.put("listeners", "PLAINTEXT://127.0.0.1:10011,CONTROLLER://127.0.0.1:20011");
    settings.put("controller.quorum.bootstrap.servers", "127.0.0.1:20011");

    quorum.start(1, settings);

    assertThat(produce(quorum.connect(11))).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneOfThreeNodesComesBackAtOtherAddresses(boolean isKilled) {
    startWithOrders(3);
    end(3, isKilled);
    runFor(1);
    settings.put("listeners", "PLAINTEXT://127.0.0.1:10013,CONTROLLER://127.0.0.1:20013");

    quorum.start(3, settings);
    quorum.await(() -> partition("orders").isr().size() == 3);
    reassign("orders", 3);

    assertThat(produce(quorum.connect(13))).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeWhoseMetadataFolderWasDeletedKeepsItsPartitions(boolean isKilled) throws IOException {
    startWithOrders(3);
    reassign("orders", 3);
    end(3, isKilled);
    quorum.volume(3).deleteRecursively(LOG_DIR.resolve("__cluster_metadata-0"));

    quorum.start(3, settings);
    runFor(3);

    assertThat(produce()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFullDiskIsRelievedByDeletingAPartitionAndAddingADisk(int nodes) throws IOException {
    startWithOrders(nodes);
    reassign("orders", 1);
    end(1, false);
    quorum.volume(1).deleteRecursively(LOG_DIR.resolve("orders-0"));
    settings.put("log.dirs", LOG_DIR + "," + LOG_DIR.resolveSibling("added"));

    quorum.start(1, settings);
    runFor(3);

    assertThat(produce(quorum.connect(1))).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {OFFSETS, "__transaction_state"})
  void anInternalTopicThatIsReassignedToFewerBrokersStaysThere(String topic) {
    startWithOrders(3);
    quorum.connect(1).ask(2, new FindCoordinatorRequest().key("group"));
    quorum.connect(1).ask(2, new FindCoordinatorRequest().key("payments").keyType((byte) 1));
    runFor(3);
    assertThat(partition(topic).replicas()).hasSize(3);

    reassign(topic, 1, 2);
    end(3, false);
    quorum.start(3, settings);
    runFor(5);
    assertThat(partition(topic).replicas()).containsExactly(1, 2);

    quorum.start(4, settings);
    runFor(5);
    assertThat(partition(topic).replicas()).containsExactly(1, 2, 4);
  }
}
