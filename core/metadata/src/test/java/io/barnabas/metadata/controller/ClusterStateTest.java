package io.barnabas.metadata.controller;

import static io.barnabas.metadata.image.ConfigResource.ALL_BROKERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.image.StateFormat;
import io.barnabas.metadata.image.StateKey;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicTransitions;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster with a link, a mirror topic, a claimed bucket and the draining broker 2. */
class ClusterStateTest extends MirrorFixture {
  private static final ConfigResource ORDERS = ConfigResource.ofTopic("orders");
  private static final String STATE = "barnabas.mirror.state";
  private static final List<ConfigResource> RESOURCES =
      List.of(
          ALL_BROKERS,
          ORDERS,
          ConfigResource.ofBroker(1),
          ConfigResource.ofGroup("g"),
          new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "m"),
          new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"));

  @BeforeEach
  void drainAndClaim() {
    var registration = ControllerFixture.registration(2);
    registration
        .request()
        .features(
            image().brokers().get(1).features().stream()
                .map(
                    it ->
                        new BrokerRegistrationRequest.Feature()
                            .name(it.name())
                            .minSupportedVersion(it.lowest())
                            .maxSupportedVersion(it.highest()))
                .toList());
    cluster.run(registration);
    assertThat(change(ALL_BROKERS, 0, "balancer.enable", "true")).isNull();
    for (var request :
        List.of(
            ClusterState.DRAINING.request(Set.of(2)),
            ClusterState.BALANCED.request(Set.of(2, 1)),
            ClusterState.OWNER_ID.request("owner"),
            ClusterState.GENERATION.request(1L),
            ClusterState.SEQUENCE.request(1L))) {
      var response = cluster.run(new Command.IncrementalAlterConfigs(request));
      assertThat(response.responses().getFirst().errorMessage()).isNull();
    }
  }

  /** Returns the error message, or null on success. */
  private String change(ConfigResource resource, int operation, String name, String value) {
    var one =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().id())
            .resourceName(resource.name())
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig()
                        .name(name)
                        .configOperation((byte) operation)
                        .value(value)));
    var request = new IncrementalAlterConfigsRequest().resources(List.of(one));
    return cluster
        .run(new Command.IncrementalAlterConfigs(request))
        .responses()
        .getFirst()
        .errorMessage();
  }

  private String replace(byte type, String name, Map<String, String> values) {
    var configs = new ArrayList<AlterConfigsRequest.AlterableConfig>();
    values.forEach(
        (k, v) -> configs.add(new AlterConfigsRequest.AlterableConfig().name(k).value(v)));
    var one =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(type)
            .resourceName(name)
            .configs(configs);
    return cluster
        .run(new Command.AlterConfigs(new AlterConfigsRequest().resources(List.of(one))))
        .responses()
        .getFirst()
        .errorMessage();
  }

  private String replace(ConfigResource resource, Map<String, String> values) {
    return replace(resource.type().id(), resource.name(), values);
  }

  private ClusterImage with(ConfigResource resource, Map<String, String> entries) {
    ImageDelta delta = new ImageDelta(image());
    resource.changes(Map.of(), entries).forEach(delta::replay);
    return delta.apply();
  }

  @Test
  void replacingConfigsRemovesOnlyConfigs() {
    var state = image().state();

    assertThat(replace(ALL_BROKERS, Map.of("log.retention.ms", "7"))).isNull();
    assertThat(image().configs(ALL_BROKERS)).isEqualTo(Map.of("log.retention.ms", "7"));
    RESOURCES.forEach(it -> replace(it, Map.of()));
    assertThat(replace(MirrorWire.RESOURCE_TYPE, "old", Map.of())).isNotNull();
    cluster.crashAndReopen();

    assertThat(image().configs()).isEmpty();
    assertThat(image().state()).isEqualTo(state);
    assertThat(ClusterState.DRAINING.get(image())).containsExactly(2);
    assertThat(BucketClaim.of(image())).isEqualTo(new BucketClaim("owner", 1, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {STATE, "barnabas.mirror.old/@revision", "barnabas.state.version"})
  void noRequestSetsOrDeletesAReservedEntry(String name) {
    ClusterImage before = image();
    for (ConfigResource resource : RESOURCES) {
      assertThat(replace(resource, Map.of(name, "9"))).isNotNull();
      assertThat(change(resource, 0, name, "9")).isNotNull();
      assertThat(change(resource, 2, name, "9")).isNotNull();
      change(resource, 1, name, null);
    }
    assertThat(cluster.create(ControllerFixture.topic("t", Map.of(name, "9"))).topics())
        .allMatch(it -> it.errorCode() != 0);
    assertThat(ImageDifference.records(before, image())).isEmpty();
  }

  @Test
  void anEntryThatIsASettingChangesOnlyForTheWholeClusterAndWhereItIsNamed() {
    var state = image().state();
    for (ConfigResource resource : RESOURCES.subList(1, RESOURCES.size())) {
      ClusterState.settings(image(), ALL_BROKERS)
          .keySet()
          .forEach(
              name -> {
                assertThat(replace(resource, Map.of(name, "2"))).isNotNull();
                change(resource, 1, name, null);
              });
    }
    assertThat(replace(ALL_BROKERS, Map.of(BucketClaim.OWNER_ID, "other"))).isNotNull();
    assertThat(change(ALL_BROKERS, 1, BucketClaim.OWNER_ID, null)).isNotNull();
    assertThat(replace(ALL_BROKERS, Map.of(BucketClaim.SEQUENCE, "0"))).isNull();
    assertThat(image().state()).isEqualTo(state);

    assertThat(replace(ALL_BROKERS, Map.of("balancer.drain.brokers", ""))).isNull();
    assertThat(change(ALL_BROKERS, 3, "balancer.known.brokers", "2")).isNull();
    assertThat(ClusterState.DRAINING.get(image())).isEmpty();
    assertThat(ClusterState.BALANCED.get(image())).containsExactly(1);
  }

  @Test
  void aSnapshotHasTheStateAndKeepsEntriesThatALaterReleaseHasAdded() {
    ClusterImage later = with(ORDERS, Map.of(ClusterState.PREFIX + "later", "x"));
    ImageDelta copy = new ImageDelta(ClusterImage.empty(later.clusterId()));
    later.forEachRecord(copy::replay);

    assertThat(copy.apply().state()).isEqualTo(later.state());
    assertThat(later.state(ORDERS)).containsKey("barnabas.state.later");
    assertThat(later.configs(ORDERS)).isEmpty();
  }

  @Test
  void aNodeNeitherGoesOnNorStartsWithANewerVersion() {
    ClusterImage before = image();
    int epoch = cluster.controller.epoch();
    for (Message record :
        List.of(ClusterState.VERSION.record(2), ClusterState.DRAINING.record(Set.of()))) {
      cluster.simulation.await(() -> cluster.store.append(epoch, List.of(record)));
    }

    assertThat(image()).isEqualTo(before);
    assertThat(cluster.controller.isLeading()).isFalse();
    assertThatThrownBy(cluster::crashAndReopen)
        .hasMessageContaining("state has version 2, and this node reads up to 1");
  }

  @Test
  void valuesAreWrittenAsRelease030ReadsThem() {
    run(new MirrorCommand.NoteAcls(List.of(35L, 99L, -1L), List.of()));
    run(new MirrorCommand.Begin(List.of(new MirrorCommand.Begun(orders().seen(), List.of(1)))));

    assertThat(image().state(ORDERS))
        .isEqualTo(
            Map.of(
                STATE,
                "old MIRRORING 1 %s %d false their+id"
                    .formatted(new Uuid(3, 4), orders().sinceMs()),
                "barnabas.mirror.partitions.0",
                "0;1;"));
    assertThat(image().state(ALL_BROKERS))
        .containsAllEntriesOf(
            Map.of(
                "balancer.drain.brokers", "2",
                "balancer.known.brokers", "1,2",
                "barnabas.mirror.old/@source.cluster.id", "their id",
                "barnabas.mirror.old/@acls/35", "z 2r",
                "barnabas.mirror.old/@acls/63", "-1"));
    deleteOrders();
    assertThat(image().state(ALL_BROKERS)).containsEntry("barnabas.mirror.old/@deleted/orders", "");
  }

  /**
   * Runs a truncation, a failover and a promotion at fixed times, and returns the topic's state
   * entries after each step.
   */
  private static List<Map<String, String>> cutAndFailOver(ClusterImage first) {
    List<Map<String, String>> entries = new ArrayList<>();
    var ends = List.of(new MirrorPartition.End(5, 6, 2), new MirrorPartition.End(9, 8, 0));
    ClusterImage image = first;
    for (int step = 0; step < 4; step++) {
      var at = new TopicTransitions(image, "old", 1000 + step);
      var seen = MirrorTopic.of(image, "orders").orElseThrow().seen();
      List<Message> records =
          switch (step) {
            case 0 ->
                at.cut(List.of(new MirrorCommand.TopicCut(seen, Uuid.ZERO, 6, Map.of(1, 7L))));
            case 1 -> at.change(new MirrorCommand.Change(MirrorCommand.Action.FAILOVER, List.of()));
            case 2 -> at.seal(List.of(new MirrorCommand.Ends(seen, ends, List.of(0, 1))));
            default -> at.promote(List.of(seen));
          };
      ImageDelta delta = new ImageDelta(image);
      records.forEach(delta::replay);
      image = delta.apply();
      entries.add(image.state(ORDERS));
    }
    return entries;
  }

  @Test
  void cutsAndPromotionsAreWrittenAsRelease030WroteThem() {
    String partitions = "barnabas.mirror.partitions.0";
    String cut = "0;0 -1 -1 0 7 1;";
    String ended = "0 5 6 2;0 9 8 0 7 1;";

    assertThat(cutAndFailOver(image()))
        .containsExactly(
            Map.of(
                STATE,
                "old MIRRORING 7 AAAAAAAAAAAAAAAAAAAAAA 1000 false their+id",
                partitions,
                cut),
            Map.of(
                STATE, "old STOPPING 8 AAAAAAAAAAAAAAAAAAAAAA 1000 true their+id", partitions, cut),
            Map.of(
                STATE,
                "old SEALING 9 AAAAAAAAAAAAAAAAAAAAAA 1000 true their+id",
                partitions,
                ended),
            Map.of(
                STATE,
                "old PROMOTED 10 AAAAAAAAAAAAAAAAAAAAAA 1000 true their+id",
                partitions,
                ended,
                "barnabas.mirror.promoted.ms",
                "1003"));
  }

  @Test
  void aMirrorTopicsChangesKeepEntriesThatALaterReleaseHasAdded() {
    assertThat(cutAndFailOver(with(ORDERS, Map.of(ClusterState.PREFIX + "later", "x"))))
        .allSatisfy(it -> assertThat(it).containsEntry("barnabas.state.later", "x"));
  }

  @Test
  void aLinkOfAClusterThatHasGivenProducerIdsIsStoredAsInRelease030() {
    // Creating the first link advanced the next producer id.
    send(
        "next",
        new MirrorCommand.Create(Map.of("bootstrap.servers", "localhost:2", "acks", "all")));
    MirrorLink next = MirrorLink.of(image(), "next").orElseThrow();

    assertThat(image().state(ALL_BROKERS))
        .containsEntry("barnabas.mirror.next/@shares.producer.ids", "true")
        .containsEntry("barnabas.mirror.next/@ignored/acks", "")
        .containsEntry("barnabas.mirror.next/@revision", Long.toString(next.revision()));
    assertThat(next.sharesProducerIds()).isTrue();
    assertThat(old().sharesProducerIds()).isFalse();
  }

  @Test
  void valuesOfRelease030AreRead() {
    ClusterImage image =
        with(
            ORDERS,
            Map.of(
                STATE,
                "a.b PROMOTED 7 %s 8 true x%%2Fy".formatted(Uuid.ZERO),
                "barnabas.mirror.partitions.0",
                "1 5 6 2;0 -1 -1 0 9 3;",
                "barnabas.mirror.promoted.ms",
                "11"));
    MirrorTopic topic = MirrorTopic.of(image, "orders").orElseThrow();

    assertThat(topic)
        .extracting("link", "state", "revision", "sinceMs", "isFailover", "sourceClusterId")
        .containsExactly("a.b", MirrorState.PROMOTED, 7L, 8L, true, "x/y");
    assertThat(topic.promotedMs()).isEqualTo(11);
    assertThat(topic.partitions())
        .containsExactly(
            new MirrorPartition(true, new MirrorPartition.End(5, 6, 2), MirrorPartition.Cut.NONE),
            new MirrorPartition(false, MirrorPartition.End.NONE, new MirrorPartition.Cut(9, 3)));
    image =
        with(
            ALL_BROKERS,
            Map.of(
                "barnabas.mirror.old/@shares.producer.ids", "false",
                "balancer.drain.brokers", " 3, 4",
                "balancer.known.brokers", "by Kafka"));
    assertThat(MirrorLink.all(image).getFirst().sharesProducerIds()).isFalse();
    assertThat(ClusterState.DRAINING.get(image)).containsExactly(3, 4);
    assertThat(ClusterState.BALANCED.get(image)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2;", "1 5;", "1 5 6 2 9;", "1 5 6 2 9 3 1;", "1 x 6 2;", ";1;"})
  void aValueThatDoesNotFitItsSchemaIsNotMisread(String text) {
    ClusterImage image = with(ORDERS, Map.of("barnabas.mirror.partitions.0", text));
    assertThatThrownBy(() -> MirrorTopic.of(image, "orders").orElseThrow().partition(0))
        .hasMessageContaining("corrupt or incomplete");
  }

  private record Grown(String name, long added) {}

  @Test
  void anAppendedFieldIsStoredOnlyWhereItIsUsed() {
    var key =
        new StateKey<>(
            "k", StateFormat.record(Grown.class, StateFormat.WORD, StateFormat.LONG.orElse(0L)));
    Map<String, String> entries = new TreeMap<>();
    key.at(1).write(entries, new Grown("a b", 0));
    key.at(2).write(entries, new Grown("", 5));

    assertThat(entries).isEqualTo(Map.of("k1", "a+b", "k2", " 5"));
    assertThat(key.readAll(entries).values())
        .containsExactly(new Grown("a b", 0), new Grown("", 5));
  }
}
