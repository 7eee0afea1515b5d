package io.barnabas.broker.cluster;

import static io.barnabas.broker.simulated.SimulatedCluster.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest.Feature;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a second process that uses a live broker's id. Time is simulated. */
@Tag("slow")
class DuplicateBrokerTest {
  private static final long MS_NS = 1_000_000;

  private final SimulatedCluster cluster = new SimulatedCluster(7);
  private final Warnings warnings = new Warnings();

  @AfterEach
  void close() {
    warnings.close();
  }

  private void pass(long ms) {
    cluster.world().runFor(ms * MS_NS);
  }

  private CompletableFuture<Broker> startWithDuplicate(boolean hasSameDirectory, int advertised)
      throws IOException {
    cluster.start(1);
    CompletableFuture<Broker> second =
        cluster.begin(
            2,
            Map.of(
                "node.id",
                "1",
                "advertised.listeners",
                "PLAINTEXT://127.0.0.1:" + SimulatedCluster.port(advertised)));
    if (hasSameDirectory) {
      Path owner = SimulatedBroker.LOG_DIR.resolve("meta.properties");
      cluster.volume(2).createDirectories(SimulatedBroker.LOG_DIR);
      cluster.volume(2).replace(owner, cluster.volume(1).readFully(owner));
    }
    pass(3_000);
    return second;
  }

  /**
   * If the duplicate accepted connections, a client would try the next broker only after its
   * request timed out.
   */
  @Test
  void theOtherRefusesConnectionsWhileItWaitsForTheId() throws IOException {
    CompletableFuture<Broker> second = startWithDuplicate(false, 2);
    long startNs = cluster.world().nowNs();
    cluster.connect(2).awaitClosed();
    assertThat(cluster.world().nowNs() - startNs).isLessThan(100 * MS_NS);

    cluster.stop(1);
    cluster.await(second);
    assertThat(cluster.connect(2).<MetadataResponse>ask(9, new MetadataRequest()).brokers())
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"false, 2", "false, 1", "true, 2", "true, 1"})
  void theLiveBrokerKeepsItsIdThoughTheOtherFindsTheControllerFirst(
      boolean hasSameDirectory, int advertised) throws IOException {
    CompletableFuture<Broker> second = startWithDuplicate(hasSameDirectory, advertised);
    cluster.kill(CONTROLLER);
    pass(5_000);
    cluster.link(1, CONTROLLER).slowBy(150 * MS_NS);
    cluster.start(CONTROLLER);
    pass(15_000);

    assertThat(second.state())
        .isEqualTo(
            hasSameDirectory && advertised == 2 ? Future.State.FAILED : Future.State.RUNNING);
    assertThat(warnings.with("is fenced")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCutWithinTheSessionDoesNotGiveTheIdAway(boolean hasSameDirectory) throws IOException {
    CompletableFuture<Broker> second = startWithDuplicate(hasSameDirectory, 2);
    cluster.link(1, CONTROLLER).cut();
    pass(6_000);
    cluster.link(1, CONTROLLER).heal();
    pass(12_000);

    assertThat(warnings.with("Broker 1 is fenced")).isEmpty();
    assertThat(second.state())
        .isEqualTo(hasSameDirectory ? Future.State.FAILED : Future.State.RUNNING);
  }

  @Test
  void aBrokerThatIsSilentForAWholeSessionIsReplacedAndSaysSo() throws IOException {
    CompletableFuture<Broker> second = startWithDuplicate(false, 2);
    cluster.link(1, CONTROLLER).cut();
    pass(11_000);
    assertThat(second).isCompleted();
    cluster.link(1, CONTROLLER).heal();
    pass(3_000);

    assertThat(warnings.with("Another process has registered as broker 1")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"false, 2", "true, 1"})
  void aKilledBrokerComesBackAheadOfTheWaitingDuplicate(boolean hasSameDirectory, int advertised)
      throws IOException {
    CompletableFuture<Broker> second = startWithDuplicate(hasSameDirectory, advertised);
    cluster.kill(1);
    pass(5_000);
    cluster.start(1);
    pass(12_000);

    assertThat(second).isNotDone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCloneDoesNotTakeTheIdWhenTheOriginalStops(boolean startsBesideIt) throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of(), Map.of("metadata.log.dir", SimulatedBroker.LOG_DIR.toString()));
    topic.stop(2, 3);
    topic.cluster.begin(5, Map.of("node.id", "5"));
    topic.cluster.kill(5);
    topic.restore(5, topic.backUp(1));
    if (startsBesideIt) {
      assertThatThrownBy(() -> topic.cluster.await(duplicate(topic, 1)))
          .hasMessageContaining("a copy of its disk");
      topic.cluster.kill(5);
      topic.kill(1);
      topic.pass(10);
    } else {
      topic.stop(1);
    }

    assertThatThrownBy(() -> topic.cluster.await(duplicate(topic, 1)))
        .hasMessageContaining("outdated copy of broker 1");

    topic.cluster.kill(5);
    topic.disk(5).delete(SimulatedBroker.LOG_DIR.resolve("broker-incarnation"));
    topic.cluster.await(duplicate(topic, 1));
  }

  @Test
  void aBrokerThatWasKilledInItsShutdownMayComeBackAtAnotherAddress() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.stop(2, 3);
    topic.produce(3);
    var _ = topic.broker(1).stop();
    topic
        .cluster
        .world()
        .runUntil(() -> topic.registration(1).isInControlledShutdown(), 9_000 * MS_NS);
    topic.kill(1);

    topic.set("listeners", "PLAINTEXT://127.0.0.1:" + SimulatedCluster.port(5));
    topic.start(1);
    topic.pass(40);

    assertThat(topic.read(5)).isEqualTo(topic.acknowledged);
  }

  @Test
  void aDeadProcesssLateRegistrationDoesNotReplaceItsSuccessor() {
    cluster.start(1);
    WireClient controller = new WireClient(cluster.world(), SimulatedCluster.CONTROLLER_PORT);
    List<Feature> features =
        KnownFeature.finalized().stream()
            .map(it -> new Feature().name(it.featureName()).maxSupportedVersion(Short.MAX_VALUE))
            .toList();
    var listener =
        new BrokerRegistrationRequest.Listener().name("PLAINTEXT").host("127.0.0.1").port(9);
    String id = cluster.connect(1).<MetadataResponse>ask(9, new MetadataRequest()).clusterId();
    var request =
        new BrokerRegistrationRequest()
            .brokerId(2)
            .clusterId(id)
            .features(features)
            .listeners(List.of(listener));
    IntFunction<ErrorCode> registration =
        run ->
            ErrorCode.forCode(
                controller
                    .<BrokerRegistrationResponse>ask(3, request.incarnationId(new Uuid(1, run)))
                    .errorCode());

    assertThat(registration.apply(2)).isEqualTo(ErrorCode.NONE);
    assertThat(registration.apply(1)).isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    // A process that retries its registration is alive, while its rival may have died during
    // startup.
    assertThat(registration.apply(1)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void brokersThatComeBackFromAPowerCutWaitForNoSession() {
    cluster.start(1, 2);
    cluster.kill(CONTROLLER);
    cluster.kill(1);
    cluster.kill(2);
    long startNs = cluster.world().nowNs();
    cluster.start(CONTROLLER, 1, 2);

    assertThat((cluster.world().nowNs() - startNs) / MS_NS).isLessThan(2_000);
    assertThat(warnings.with("Another broker")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSecondControllerDoesNotGetTheBrokersIdEither(int restarted) {
    // Which error the duplicate gets depends on who is elected, and so on the seed and the shards.
    SimulatedQuorum quorum = SimulatedQuorum.ofVoters(7, 3).withShards(1);
    quorum.start(1, 2, 3);
    CompletableFuture<Broker> second = quorum.beginDuplicate(4, 3);
    quorum.world().runFor(3_000 * MS_NS);
    for (int node : new int[] {restarted, 3 - restarted}) {
      quorum.kill(node);
      quorum.world().runFor(3_000 * MS_NS);
      quorum.start(node);
    }
    quorum.world().runFor(10_000 * MS_NS);

    assertThat(second.state()).isEqualTo(Future.State.FAILED);
    assertThat(second.exceptionNow()).hasMessageContaining("another has the same node.id");
    assertThat(warnings.with("Broker 3 is fenced")).isEmpty();
  }

  private static CompletableFuture<Broker> duplicate(ReplicatedTopic topic, int node) {
    return topic.cluster.begin(5, Map.of("node.id", "" + node));
  }

  @Test
  void theOthersFetchesCommitNothingThatTheRegisteredBrokerLacks() throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of(), Map.of("metadata.log.dir", SimulatedBroker.LOG_DIR.toString()));
    topic.produce(3);
    var unused = duplicate(topic, 2);
    topic.restore(5, topic.backUp(2));
    topic.pass(2);
    topic.cluster.link(2, 1).cut();

    assertOnlyAcknowledgedWithout(topic, 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReplacedFollowerCommitsNothingThatItsSuccessorLacks(boolean hearsOfIt) {
    ReplicatedTopic topic = replaced(2, hearsOfIt);
    topic.cluster.link(5, 1).cut();

    assertOnlyAcknowledgedWithout(topic, 2);
  }

  @Test
  void aReplacedBrokerDoesNotLeadBesideItsSuccessor() {
    ReplicatedTopic topic = replaced(2, true);
    topic.stop(3, 1);
    topic.pass(1);

    assertThat(topic.partition().leader()).isEqualTo(2);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  private static ReplicatedTopic replaced(int node, boolean hearsOfIt) {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.produce(3);
    topic.cluster.link(node, CONTROLLER).cut();
    topic.cluster.await(duplicate(topic, node));
    if (hearsOfIt) {
      topic.cluster.link(node, CONTROLLER).heal();
    }
    topic.pass(15); // a broker without data first waits for its disk to return
    assertThat(topic.partition().isr()).hasSize(3);
    return topic;
  }

  private static void assertOnlyAcknowledgedWithout(ReplicatedTopic topic, int node) {
    ErrorCode result = topic.tryProduce();
    topic.pass(1);
    assertThat(result == ErrorCode.NONE && topic.partition().isr().contains(node))
        .as("acknowledged while broker %d is in the ISR without the record", node)
        .isFalse();
  }
}
