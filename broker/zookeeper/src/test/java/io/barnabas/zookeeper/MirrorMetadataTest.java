package io.barnabas.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Alter;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Cut;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorCommand.Seen;
import io.barnabas.protocol.mirror.MirrorCommand.TopicCut;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links, mirror topics and the rest of the cluster's state in ZooKeeper. */
class MirrorMetadataTest {
  private static final String DEFAULTS = "/config/brokers/<default>";
  private static final String ORDERS = "/config/topics/orders";

  private final MemoryEnsemble ensemble = new MemoryEnsemble();
  private final SteppedBroker first = new SteppedBroker(ensemble, 0, 1);

  private List<BrokerRegistrationRequest.Feature> features;

  @BeforeEach
  void link() {
    first.review();
    features =
        Stream.concat(FeatureRange.ofThisRelease().stream(), Stream.of(MirrorLink.FEATURE))
            .map(
                it ->
                    new BrokerRegistrationRequest.Feature()
                        .name(it.name())
                        .minSupportedVersion(it.lowest())
                        .maxSupportedVersion(it.highest()))
            .toList();
    first.submit(
        new Command.RegisterBroker(
            new BrokerRegistrationRequest().clusterId(SteppedBroker.CLUSTER).features(features)));
    first.submit(Wishes.heartbeat(image(), 0, false));
    first.submit(
        command(
            new Create(Map.of("bootstrap.servers", "localhost:1", "mirror.topics.include", ".*"))));
    first.submit(command(new Pin(MirrorLink.all(image()).getFirst().revision(), "source")));
  }

  private ClusterImage image() {
    return first.controller().image();
  }

  private static Command.IncrementalAlterConfigs command(MirrorCommand command) {
    return new Command.IncrementalAlterConfigs(MirrorWire.request("old", command));
  }

  private Command<?> failbackOfNewTopic(int partitions) {
    first.submit(Wishes.create("orders", partitions, 1));
    return command(
        new Cut(
            List.of(
                new TopicCut(
                    new Seen(image().topics().find("orders").id(), 0),
                    Uuid.ZERO,
                    0,
                    IntStream.range(0, partitions)
                        .boxed()
                        .collect(Collectors.toMap(it -> it, _ -> 5L))))));
  }

  private ClusterImage moveOut() {
    first.session().close();
    return new MetadataMove(ensemble.connect(), SteppedBroker.CLUSTER).out(SteppedBroker.config(0));
  }

  @Test
  void theStateIsReadBackBesideOrdinaryConfigs() {
    first.submit(failbackOfNewTopic(2));
    first.submit(
        Wishes.configure(ConfigResource.ofTopic("orders"), "retention.ms", "6"),
        Wishes.configure(ConfigResource.ALL_BROKERS, "log.retention.ms", "7"));
    ClusterImage moved = moveOut();
    assertThat(moved.state()).hasSize(2).isEqualTo(image().state());
    assertThat(moved.nextProducerId()).isGreaterThanOrEqualTo(1L << 40);
  }

  private String text(String path) {
    return ensemble.connect().read(path).orElseThrow().text();
  }

  private ClusterImage ofNextController() {
    first.session().close();
    SteppedBroker second = new SteppedBroker(ensemble, 1, 1);
    assertThat(second.review()).isTrue();
    return second.controller().image();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aToolThatRewritesConfigZnodesNeitherErasesNorForgesState(boolean isControllerUp) {
    first.submit(failbackOfNewTopic(2));
    first.submit(
        Wishes.create("plain", 1, 1),
        new Command.IncrementalAlterConfigs(ClusterState.OWNER_ID.request("owner")));
    var tool = ensemble.connect();
    tool.put(DEFAULTS, "{'version':1,'config':{'balancer.drain.brokers':'7'}}");
    first.review();
    var state = image().state();
    assertThat(ClusterState.DRAINING.get(image())).containsExactly(7);
    assertThat(MirrorLink.all(image())).hasSize(1);

    tool.put(
        DEFAULTS,
        "{'version':1,'config':{'log.retention.ms':'7','remote.storage.owner.id':'forged',"
            + "'barnabas.state.version':'9','balancer.known.brokers':'forged'}}");
    tool.deleteAll(ORDERS);
    tool.put("/config/topics/plain", "{'version':1,'config':{'barnabas.mirror.state':'forged'}}");
    ClusterImage after = isControllerUp && first.review() ? image() : ofNextController();

    assertThat(after.state()).isEqualTo(state);
    assertThat(after.configs(ConfigResource.ALL_BROKERS))
        .isEqualTo(Map.of("log.retention.ms", "7"));
    assertThat(text(DEFAULTS))
        .contains("balancer.drain.brokers", "old/@revision")
        .doesNotContain("forged", "state.version");
    assertThat(text(ORDERS)).contains("old MIRRORING");
    assertThat(text("/config/topics/plain")).doesNotContain("forged");
  }

  @Test
  void aToolReassignsNothingToADrainingBroker() {
    first.submit(
        Wishes.create("t", 1, 1),
        new Command.RegisterBroker(
            new BrokerRegistrationRequest()
                .brokerId(7)
                .clusterId(SteppedBroker.CLUSTER)
                .features(features)));
    var tool = ensemble.connect();
    for (String draining : List.of("7", "")) {
      tool.put(DEFAULTS, "{'version':1,'config':{'balancer.drain.brokers':'" + draining + "'}}");
      tool.put(
          "/admin/reassign_partitions",
          "{'partitions':[{'topic':'t','partition':0,'replicas':[7]}]}");
      first.review();
      assertThat(image().topics().find("t").partitions().getFirst().replicas().contains(7))
          .isEqualTo(draining.isEmpty());
    }
  }

  @Test
  void whatAControllerOfAnEarlierReleaseHasWrittenCounts() {
    first.submit(failbackOfNewTopic(2));
    var earlier = ensemble.connect();
    earlier.put("/controller_epoch", "2");
    earlier.put(DEFAULTS, "{'version':1,'config':{'remote.storage.owner.id':'theirs'}}");
    earlier.put(ORDERS, "{'version':1,'config':{}}");

    ClusterImage after = ofNextController();

    assertThat(after.state())
        .isEqualTo(Map.of(ConfigResource.ALL_BROKERS, Map.of(BucketClaim.OWNER_ID, "theirs")));
    assertThat(text("/barnabas/state")).isEqualTo("3");
    assertThat(ensemble.connect().children(List.of("/barnabas/state"), _ -> false).values())
        .containsExactly(List.of("cluster"));
  }

  @Test
  void aControllerThatEndsBeforeItHasWrittenLeavesTheStateProtected() {
    var state = image().state();
    first.session().close();
    var brief = ensemble.connect();
    Election.read(brief).win(5, "brief", 0);
    brief.deleteAll(DEFAULTS);
    brief.close();

    assertThat(ofNextController().state()).isEqualTo(state);
  }

  @Test
  void aNewerVersionOfTheStateIsRefusedAndLeftAsItIs() {
    String newer = "{\"version\":1,\"config\":{\"barnabas.state.version\":\"2\"}}";
    ensemble.connect().put("/barnabas/state/cluster", newer);

    assertThatThrownBy(this::ofNextController).hasMessageContaining("written by a newer version");
    assertThat(text("/barnabas/state/cluster")).isEqualTo(newer);
  }

  @Test
  void aDeletedLinkLeavesNothing() {
    first.submit(command(new Delete()));
    assertThat(moveOut().state()).isEmpty();
  }

  @Test
  void aCutAndADeletionThatBreakOffAreSafe() {
    Command<?> cut = failbackOfNewTopic(2_000);
    first.session().loseAfter(1);
    assertThat(first.submit(cut)).isFalse();
    first.review();
    MirrorTopic topic = MirrorTopic.of(image(), "orders").orElseThrow();
    assertThat(topic.topic().partitions())
        .allMatch(it -> it.leaderEpoch() == topic.cut(0).leaderEpoch());
    first.session().loseAfter(1);
    assertThat(first.submit(Wishes.delete("orders"))).isFalse();
    first.review();
    assertThat(MirrorLink.all(image()).getFirst().deletedTopics()).containsExactly("orders");
  }

  @Test
  void secretsGetInNeitherByACommandNorByAMove() {
    var response =
        first
            .controller()
            .submit(command(new Alter(Map.of("ssl.keystore.key", "s3cr3t"), List.of())))
            .toCompletableFuture();
    first.submit(Wishes.create("next", 1, 1));
    assertThatThrownBy(() -> MirrorWire.check(response.resultNow()))
        .hasMessageContainingAll("ZooKeeper would show", "mirror.security.file");
    ImageDelta delta = new ImageDelta(image());
    ConfigResource.ALL_BROKERS
        .changes(Map.of(), Map.of("barnabas.mirror.old/ssl.keystore.key", "s3cr3t"))
        .forEach(delta::replay);
    var move = new MetadataMove(new MemoryEnsemble().connect(), SteppedBroker.CLUSTER);
    assertThatThrownBy(() -> move.in(new MetadataMove.Copy(0, delta.apply(), 1, Set.of(0))))
        .hasMessageContaining("ZooKeeper would show")
        .hasMessageNotContaining("s3cr3t");
  }
}
