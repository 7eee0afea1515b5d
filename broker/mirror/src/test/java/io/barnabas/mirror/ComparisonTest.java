package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the differences that must block a cutover, and how a comparison reports them. */
@Tag("slow")
class ComparisonTest {
  /** Imitates Kafka before 2.8. */
  private static final Map<ApiKey, Integer> NO_TOPIC_IDS =
      Map.of(ApiKey.METADATA, 9, ApiKey.FETCH, 11);

  private LinkedClusters both;

  private void start(Map<ApiKey, Integer> versions, String... settings) {
    both = new LinkedClusters(Map.of(), Map.of(), versions);
    both.create("orders", 100);
    both.commit(both.source, "g", "orders", 10);
    both.link(".*", settings);
  }

  private void cutOver() {
    both.change(Action.CUTOVER);
    both.awaitPromoted("orders");
    assertThat(both.differences()).allMatch(it -> it.startsWith("REMARK"));
  }

  private void assertHeld(String reason) {
    both.change(Action.CUTOVER);
    both.settle();
    assertThat(both.mirror("orders").state()).isEqualTo(MirrorState.DRAINING);
    assertThat(both.report().waitsFor()).anyMatch(it -> it.contains(reason));
  }

  @ParameterizedTest
  @CsvSource({"30,false", "30,true", "-1,false", "-1,true"})
  void aGroupThatIsDeletedForAReplayIsWhereTheSourceHasIt(long offset, boolean restarts) {
    start(Map.of());
    both.commit(both.source, "g", "orders", 100);
    both.settle();
    both.deleteGroup(both.source, "g");
    if (restarts) {
      both.restartCoordinator();
    } else {
      both.settle();
    }
    if (offset >= 0) {
      both.commit(both.source, "g", "orders", offset);
    }

    cutOver();

    assertThat(both.offset("g", "orders")).isEqualTo(offset);
  }

  @Test
  void anOffsetThatTheGroupNoLongerHasInOneTopicGoes() {
    start(Map.of());
    both.create("other", 5);
    both.deleteGroup(both.source, "g");
    both.commit(both.source, "g", "other", 3);
    assertThat(both.differences())
        .anyMatch(
            it -> it.contains("in orders-0 it has no offset at the source and offset 10 here"));

    both.settle();

    assertThat(both.offset("g", "orders")).isEqualTo(-1);
    assertThat(both.offset("g", "other")).isEqualTo(3);
  }

  @Test
  void aMemberThatMovedEarlyForAnotherTopicHoldsNoOffsetBack() {
    start(Map.of());
    both.join("g", "elsewhere");
    both.commit(both.source, "g", "orders", 90);

    cutOver();

    assertThat(both.offset("g", "orders")).isEqualTo(90);
  }

  @Test
  void aMemberThatReadsTheTopicHereHoldsTheCutoverUntilItsGroupIsExcluded() {
    start(Map.of());
    both.join("g", "orders");
    both.commit(both.source, "g", "orders", 90);

    assertHeld("offset 90 at the source and offset 10 here, where it has members");

    both.command(new MirrorCommand.Alter(Map.of("mirror.groups.exclude", "g"), List.of()));
    both.awaitPromoted("orders");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHigherOffsetThatNoConsumerCommittedHereHoldsTheCutover(boolean hadMembers) {
    start(Map.of());
    if (hadMembers) {
      both.join("g", "elsewhere");
      both.leave("g");
    }
    var reset = both.commitOf("g", "orders", 100);
    reset.topics().getFirst().partitions().getFirst().committedLeaderEpoch(-1);
    assertThat(LinkedClusters.error(both.coordinator(both.destination, "g").ask(8, reset)))
        .isEqualTo(ErrorCode.NONE);

    assertHeld("so it may skip records");

    assertThat(both.report().alerts()).hasSize(1);
  }

  /** Returns a group whose coordinator is the broker that {@code restartCoordinator} restarts. */
  private String groupOnFirstBroker() {
    return both.coordinator(both.destination, "a").equals(both.destination) ? "b" : "a";
  }

  @Test
  void aConsumerThatFoundNoCopyAndBeganAtTheEndHoldsTheCutover() {
    start(Map.of());
    String early = groupOnFirstBroker();
    both.join(early, "orders");
    both.commit(both.source, early, "orders", 10);
    both.settle();
    both.leave(early);
    both.commit(both.destination, early, "orders", 99);
    both.commit(both.destination, early, "orders", 100);
    both.restartCoordinator();

    assertHeld("offset 10 at the source and offset 100 here, so it may skip records");

    both.commit(both.destination, early, "orders", 0);
    both.awaitPromoted("orders");
    assertThat(both.offset(early, "orders")).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyThatArrivesBehindAConsumersStartDoesNotVouchForIt(boolean restarts) {
    start(Map.of());
    String early = groupOnFirstBroker();
    assertThat(both.offset(early, "orders")).isEqualTo(-1);
    both.commit(both.source, early, "orders", 30);
    both.settle();
    if (restarts) {
      both.restartCoordinator();
    } else {
      // Fetch the offset, as a lag monitor would.
      assertThat(both.offset(early, "orders")).isEqualTo(30);
    }
    both.commit(both.destination, early, "orders", 100);

    assertHeld("offset 30 at the source and offset 100 here, so it may skip records");
  }

  @Test
  void aComparisonWaitsForTheMirrorOfANewTopic() {
    start(Map.of(), "mirror.sync.interval.ms=20000");
    both.create("fresh", 3);

    var waiting = new MirrorQuestion.Compare(List.of(".*"), List.of(), true);
    MirrorAnswer.Compared found = both.ask(waiting, MirrorAnswer.Compared.class);
    assertThat(found.differences()).isEmpty();
    assertThat(found.topics()).isEqualTo(2);
  }

  @Test
  void aMirrorDeletesOnlyWhatItsSourceHasDeletedUntilThePromotion() {
    both = new LinkedClusters(Map.of(), Map.of("log.retention.check.interval.ms", "1000"));
    both.create("orders", 100);
    both.configure("orders", "retention.bytes", "1");
    both.link(".*");
    both.killSource();
    both.passMs(5_000);
    assertThat(startHere()).isZero();

    both.change(Action.FAILOVER);
    both.awaitPromoted("orders");
    new Topics(both.destination).produce("orders", 0, Topics.batch(3));
    both.cluster.await(() -> startHere() > 0);
  }

  private long startHere() {
    var partition = new ListOffsetsRequest.ListOffsetsPartition().timestamp(-2);
    var topic =
        new ListOffsetsRequest.ListOffsetsTopic().name("orders").partitions(List.of(partition));
    int leader = both.mirror("orders").topic().partitions().getFirst().leader();
    ListOffsetsResponse response =
        both.cluster
            .connect(leader)
            .ask(5, new ListOffsetsRequest().replicaId(-1).topics(List.of(topic)));
    return response.topics().getFirst().partitions().getFirst().offset();
  }

  @Test
  void aUserWhoMayDescribeNoGroupHoldsTheCutover() {
    both = new LinkedClusters(LinkedClusters.AUTHORIZER, Map.of());
    both.create("orders", 100);
    both.commit(both.source, "g", "orders", 10);
    both.addAcls(
        both.source, "DENY User:* DESCRIBE GROUP *", "DENY User:* DESCRIBE CLUSTER kafka-cluster");
    both.link(".*");

    assertHeld("hides some or all");

    both.command(new MirrorCommand.Alter(Map.of("mirror.groups.include", ""), List.of()));
    both.awaitPromoted("orders");
  }

  @Test
  void aTopicThatAnEarlierLinkOfTheNamePromotedIsNotCompared() {
    start(Map.of(), "mirror.source.lock.enable=false");
    cutOver();
    both.deleteGroup(both.source, "g");
    assertThat(both.differences()).singleElement().asString().startsWith("REMARK group g");
    both.command(new MirrorCommand.Delete());
    both.produce("orders", 1);
    both.create("next", 1);
    both.link("next");

    assertThat(both.differences()).isEmpty();
  }

  /** Groups "a" and "b" have their coordinators on different brokers. */
  @ParameterizedTest
  @CsvSource({"a, -1", "b, -1", "a, 5"})
  void aCutoverSetsTheStartOfAShareGroup(String group, long here) {
    start(Map.of());
    both.setShareStart(both.source, group, "orders", 20);
    if (here >= 0) {
      both.setShareStart(both.destination, group, "orders", here);
    }
    assertThat(both.differences()).allMatch(it -> it.startsWith("REMARK share group"));

    cutOver();

    assertThat(both.shareStart(group)).isEqualTo(20);
  }

  @ParameterizedTest
  @CsvSource({"20, 21, 20", "-1, 100, 0", "-1, -1, 0"})
  void aShareGroupThatMaySkipRecordsHoldsTheCutover(long atSource, long here, long mended) {
    start(Map.of());
    both.setShareStart(both.source, "queue", "orders", atSource);
    both.settle(); // an in-flight copy would overwrite the offset set below
    both.setShareStart(both.destination, "queue", "orders", here);

    assertHeld("so it may skip records");

    both.setShareStart(both.destination, "queue", "orders", mended);
    both.awaitPromoted("orders");
  }

  @Test
  void aShareGroupsOtherSettingsAndAGroupOfItsNameHoldTheCutover() {
    start(Map.of());
    both.setShareStart(both.source, "queue", "orders", 20);
    both.join("queue", "elsewhere");
    both.configure(ConfigResource.ofGroup("queue"), "share.isolation.level", "read_committed");

    assertHeld("a consumer group has its name here");

    assertThat(both.differences()).anyMatch(it -> it.contains("isolation.level=read_committed"));
  }

  @Test
  void aGroupThatWasResetAsToldMayReadOn() {
    start(Map.of());
    both.commit(both.destination, "g", "orders", 100);
    both.commit(both.destination, "g", "orders", 10);
    assertThat(both.differences()).singleElement().asString().contains("awaits the next copy");

    both.settle();
    assertThat(both.offset("g", "orders")).isEqualTo(10);
    both.commit(both.destination, "g", "orders", 50);

    assertThat(both.differences()).singleElement().asString().startsWith("REMARK group g");
  }

  @Test
  void aTopicOfTheSourceIsNotCreatedHereUntilAllIsPromoted() {
    start(Map.of(), "mirror.topics.exclude=own", "mirror.sync.interval.ms=3600000");
    List.of("early", "own").forEach(it -> both.create(it, 1));
    assertThat(Stream.of("early", "own").filter(this::isAutoCreated)).containsExactly("own");
    both.change(Action.CUTOVER);
    both.awaitPromoted("orders");
    both.change(Action.CUTOVER);
    both.awaitPromoted("early");
    both.settle();
    both.create("late", 1);
    assertThat(isAutoCreated("late")).isTrue();
  }

  private boolean isAutoCreated(String topic) {
    both.destination.ask(
        12,
        new MetadataRequest()
            .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic))));
    both.passMs(500);
    return both.image().topics().find(topic) != null;
  }

  @Test
  void topicsWithoutAMirrorAreDifferencesUnlessExcluded() {
    start(Map.of());
    new Topics(both.destination).create("taken", 1);
    both.command(new MirrorCommand.Alter(Map.of("mirror.schemas.enable", "false"), List.of()));
    List.of("taken", "dropped", "_schemas").forEach(it -> both.create(it, 1));
    both.settle();
    new Topics(both.destination).delete("dropped");
    both.settle();

    assertThat(both.differences())
        .map(it -> it.substring(0, it.indexOf(':')))
        .containsExactly("LASTING topic taken", "OMITTED topic _schemas", "OMITTED topic dropped");
    assertThat(both.report().alerts()).singleElement().asString().startsWith("topic taken");
    assertThat(both.differences("taken", "dropped", "_schemas")).isEmpty();
  }

  @Test
  void aGroupOfATopicThatAnOldKafkaRecreatedBeginsAnewAfterTheRecovery() {
    start(NO_TOPIC_IDS);
    both.commit(both.source, "g", "orders", 80);
    both.settle();
    new Topics(both.source).delete("orders");
    both.create("orders", 0);
    for (int i = 0; i < 120; i++) {
      new Topics(both.source).produce("orders", 0, Topics.batch(11));
    }
    both.settle();
    assertThat(both.differences())
        .anyMatch(it -> it.contains("the record at offset 99 differs from the source"));

    both.command(new MirrorCommand.Recover(List.of()));
    both.settle();
    cutOver();

    assertThat(both.offset("g", "orders")).isZero();
    assertThat(both.mirror("orders").partition(0).end().offset()).isEqualTo(120);
  }

  @Test
  void whatAForgottenProducerWritesIsNamedEvenInARecreatedTopic() {
    start(Map.of(), "mirror.source.lock.enable=false");
    cutOver();
    new Topics(both.destination).produce("orders", 0, Topics.batch(3));
    both.settle();
    assertThat(both.report().alerts()).isEmpty();

    both.produce("orders", 1);
    both.settle();
    assertThat(both.report().alerts())
        .singleElement()
        .asString()
        .contains("offsets 100 to 100 are stranded");

    new Topics(both.source).delete("orders");
    both.settle();
    assertThat(both.report().alerts()).isEmpty();
    both.create("orders", 0);
    new Topics(both.source).produce("orders", 0, Topics.batch(4));
    both.settle();
    assertThat(both.report().alerts())
        .singleElement()
        .asString()
        .contains("offsets 0 to 0 are stranded");
  }

  @Test
  void onlyAllRecordsShowADifferenceBeforeTheLastBatch() {
    both = new LinkedClusters(Map.of(), Map.of(), NO_TOPIC_IDS);
    both.create("orders", 3);
    both.link("orders");
    both.change(Action.PAUSE);
    new Topics(both.source).delete("orders");
    both.create("orders", 1);
    new Topics(both.source).produce("orders", 0, Topics.batch(11));
    both.produce("orders", 1);

    var found =
        both.ask(
            new MirrorQuestion.Compare(List.of(".*"), List.of(), false),
            MirrorAnswer.Compared.class);

    assertThat(found.differences()).isEmpty();
    assertThat(
            both.ask(
                    new MirrorQuestion.CompareRecords(found.spans(), false),
                    MirrorAnswer.Records.class)
                .differing())
        .containsExactly(new OffsetSpan("orders", 0, 1, 3));
  }

  @Test
  void aRunningCopyGetsTimeToCatchUpAndAPausedOneDoesNot() {
    start(Map.of());
    var waiting = new MirrorQuestion.Compare(List.of(".*"), List.of(), true);
    both.produce("orders", 1);
    both.commit(both.source, "g", "orders", 101);
    assertThat(both.ask(waiting, MirrorAnswer.Compared.class).differences()).isEmpty();

    both.change(Action.PAUSE);
    both.settle();
    both.produce("orders", 1);

    assertThat(both.ask(waiting, MirrorAnswer.Compared.class).differences())
        .singleElement()
        .asString()
        .contains("offset 102 at the source and at 101 here");
  }

  @Test
  void groupsThatTheSourceDoesNotListHoldACutoverUntilTheyAreNamed() {
    start(Map.of(ApiKey.LIST_GROUPS, -1));
    both.commit(both.source, "$Default", "orders", 20);
    both.commit(both.source, "a+b", "orders", 30);
    assertHeld("the source refuses to list them");

    both.command(
        new MirrorCommand.Alter(
            Map.of("mirror.groups.include", "g,$Default,\\Qa+b\\E"), List.of()));
    both.awaitPromoted("orders");

    assertThat(Stream.of("g", "$Default", "a+b").map(it -> both.offset(it, "orders")))
        .containsExactly(10L, 20L, 30L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FETCH=11",
        "FETCH=12 LIST_OFFSETS=1 OFFSET_FETCH=7 LIST_GROUPS=0",
        "METADATA=9 FIND_COORDINATOR=0 OFFSET_FETCH=2 DESCRIBE_CONFIGS=1",
        "METADATA=4 FETCH=5 LIST_OFFSETS=2 OFFSET_FETCH=3 DESCRIBE_CONFIGS=0",
        "FETCH=4 DESCRIBE_CONFIGS=-1 DESCRIBE_ACLS=-1 DESCRIBE_CLIENT_QUOTAS=-1 DESCRIBE_USER_SCRAM_CREDENTIALS=-1"
      })
  void aSourceWithUnusualVersionsIsCopiedComparedAndCutOver(String limits) {
    Map<ApiKey, Integer> versions = new HashMap<>();
    Stream.of(limits.split(" ", -1))
        .map(it -> it.split("=", 2))
        .forEach(it -> versions.put(ApiKey.valueOf(it[0]), Integer.valueOf(it[1])));
    start(versions, "mirror.groups.include=.*,idle");
    both.configure("orders", "cleanup.policy", "compact,delete");
    both.settle();
    // Resuming compares the last batch again, including its leader epoch if the API version has it.
    both.change(Action.PAUSE);
    both.settle();
    both.change(Action.RESUME);
    both.commit(both.source, "g", "orders", 50);

    cutOver();

    assertThat(both.offset("g", "orders")).isEqualTo(50);
    assertThat(both.mirror("orders").partition(0).end().offset()).isEqualTo(100);
  }
}
