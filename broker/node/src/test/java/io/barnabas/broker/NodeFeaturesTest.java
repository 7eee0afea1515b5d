package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.broker.security.Network;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Defects;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which a node calls its features, also when one of them fails. */
class NodeFeaturesTest {
  private static final int SHARDS = 3;
  private static final String TOPIC = "orders";

  private final SimulatedBroker machine = new SimulatedBroker(SHARDS);
  private final List<String> calls = new ArrayList<>();
  private String failingCall = "";
  private NodeServices node;

  private final class Recorder implements NodeFeature {
    private final String name;

    Recorder(String name) {
      this.name = name;
      note("create");
    }

    private void note(String step) {
      calls.add(name + "." + step);
      if (calls.getLast().equals(failingCall)) {
        throw new IllegalStateException(failingCall);
      }
    }

    @Override
    public void onLoad(ClusterImage image) {
      note("load");
    }

    @Override
    public List<RequestHook<?>> attach(BrokerServices broker) {
      note("attach");
      return List.of(
          new RequestHook<ProduceRequest>(
              ApiKey.PRODUCE,
              (call, next) -> {
                note("produce");
                next.handle(call);
              }));
    }

    @Override
    public List<FeatureRange> supportedFeatures() {
      return List.of(new FeatureRange("test." + name, (short) 0, (short) 1));
    }

    @Override
    public void start() {
      note(node.image().get().brokers().values().iterator().next().isFenced() ? "early" : "start");
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
      if ((before.topics().find(TOPIC) == null) != (after.topics().find(TOPIC) == null)) {
        note("image");
      }
    }

    @Override
    public void onTopic(ClusterImage image, TopicImage topic, TopicTerms terms) {
      if (!calls.contains(name + ".topic")) {
        note("topic");
      }
    }

    @Override
    public void onTopicDeleted(TopicImage topic) {
      note("deleted");
    }

    @Override
    public void stop() {
      note("stop");
    }

    @Override
    public void close() {
      note("close");
    }
  }

  @Test
  void featuresStartInTheOrderOfTheAssemblyAndStopInReverse() {
    Broker broker = start();
    assertCalls("a.create b.create a.load b.load a.attach b.attach a.start b.start");
    assertThat(node.image().get().brokers().values().iterator().next().features())
        .extracting(FeatureRange::name)
        .contains("test.a", "test.b");

    await(broker.stop());
    assertCalls("b.stop a.stop b.close a.close");
  }

  @Test
  void featuresSeeMetadataChangesAndRequestsInOrder() {
    start();
    calls.clear();
    Topics topics = new Topics(machine.connect());

    topics.create(TOPIC, 3);
    assertThat(Topics.error(topics.produce(TOPIC, 2, Topics.batch(10)))).isEqualTo(ErrorCode.NONE);
    topics.delete(TOPIC);

    assertCalls(
        "a.image b.image a.topic b.topic a.produce b.produce a.image b.image a.deleted b.deleted");
  }

  @Test
  void storedTopicsAreAnnouncedAfterTheLoadAndBeforeTheStart() {
    Broker first = start();
    new Topics(machine.connect()).create(TOPIC, 3);
    await(first.stop());
    calls.clear();

    start();

    assertCalls(
        "a.create b.create a.load b.load a.topic b.topic a.attach b.attach a.start b.start");
  }

  @ParameterizedTest
  @CsvSource({
    "b.create, a.close",
    "a.load, b.close a.close",
    "b.attach, b.close a.close",
    "a.start, a.stop b.close a.close",
    "b.start, b.stop a.stop b.close a.close"
  })
  void aFailedStartClosesTheFeaturesAndReleasesTheNode(String failing, String cleanUp) {
    failingCall = failing;
    assertThatThrownBy(this::start).hasRootCauseMessage(failing);
    assertThat(String.join(" ", calls)).endsWith(failing + " " + cleanUp);
    assertThat(Defects.drain()).allMatch(it -> failing.equals(it.getMessage()));

    failingCall = "";
    start();
    new Topics(machine.connect()).create(TOPIC, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b.stop", "b.close"})
  void aFeatureThatFailsToStopDoesNotPreventTheShutdown(String failing) {
    Broker broker = start();
    calls.clear();
    failingCall = failing;

    await(broker.stop());

    assertCalls("b.stop a.stop b.close a.close");
    assertThat(Defects.drain()).extracting(Throwable::getMessage).containsExactly(failing);
  }

  @Test
  void aNodeWithoutTheFeatureRefusesABucket() {
    assertThat(machine.set("remote.storage.url", "s3://bucket").failedStart())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("remote.storage.url", "barnabas-broker");
  }

  @Test
  void aDedicatedControllerWithoutTheFeatureAcceptsTheBrokersSettings() {
    SimulatedCluster cluster = new SimulatedCluster(1);
    cluster.stop(SimulatedCluster.CONTROLLER);
    cluster.await(
        cluster.begin(SimulatedCluster.CONTROLLER, Map.of("remote.storage.url", "s3://bucket")));
    cluster.start(1);

    Topics topics = new Topics(cluster.connect(1));
    assertThat(topics.create(TOPIC, 1)).isNotEqualTo(Uuid.ZERO);
  }

  @Test
  void aNodeWithoutTheFeatureRefusesAMirrorLink() {
    machine.start();
    var create = new MirrorCommand.Create(Map.of("bootstrap.servers", "127.0.0.1:1"));

    assertThatThrownBy(
            () -> MirrorWire.check(machine.connect().ask(1, MirrorWire.request("old", create))))
        .hasMessageContaining("without mirroring");
  }

  private Broker start() {
    SimulatedProcess process = machine.world().start(machine.volume(), SHARDS);
    return await(
        Broker.start(
            machine.config(),
            process.shards(),
            Network.plain(process.transport(), _ -> Optional.empty()),
            "here",
            List.of(recorder("a"), recorder("b")),
            StartControl.none()));
  }

  private NodeFeature.Factory recorder(String name) {
    return (_, own) -> {
      node = own;
      return Optional.of(new Recorder(name));
    };
  }

  private void assertCalls(String expected) {
    assertThat(String.join(" ", calls)).isEqualTo(expected);
    calls.clear();
  }

  private <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    assertThat(machine.world().runUntil(future::isDone, 60_000_000_000L)).isTrue();
    return future.join();
  }
}
