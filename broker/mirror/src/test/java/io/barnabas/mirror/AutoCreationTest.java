package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests topics that applications create at the destination while a link selects all topics. */
@Tag("slow")
class AutoCreationTest {
  private static final String DLT = "orders-dlt";

  private LinkedClusters both;

  private void start(Map<String, String> source, Map<String, String> destination, String... link) {
    both = new LinkedClusters(source, destination);
    both.create("orders", 3);
    both.link(".*", link);
  }

  /** Requests metadata, as a client does before it produces or consumes. */
  private List<ErrorCode> lookUp(String... topics) {
    var asked = Stream.of(topics).map(it -> new MetadataRequest.MetadataRequestTopic().name(it));
    var request = new MetadataRequest().topics(asked.toList());
    both.destination.ask(12, request);
    both.passMs(500);
    return both.destination.<MetadataResponse>ask(12, request).topics().stream()
        .map(it -> ErrorCode.forCode(it.errorCode()))
        .toList();
  }

  private ErrorCode write(String topic) {
    return Topics.error(new Topics(both.leaderOf(topic)).produce(topic, 0, Topics.batch(3)));
  }

  private void assertUsable(String topic) {
    assertThat(lookUp(topic)).containsExactly(ErrorCode.NONE);
    assertThat(write(topic)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aTopicThatTheSourceLacksIsCreatedAndHoldsNoCutover() {
    start(Map.of(), Map.of());

    assertUsable(DLT);
    new Topics(both.destination).create("connect-offsets", 1);
    assertUsable("connect-offsets");
    both.settle();

    assertThat(both.report().notCopied()).isEmpty();
    assertThat(both.verified()).isEmpty();
    both.change(Action.CUTOVER);
    both.awaitPromoted("orders");
  }

  @Test
  void aTopicOfTheSourceWaitsForItsMirrorAndHoldsNoOtherBack() {
    start(Map.of(), Map.of(), "mirror.sync.interval.ms=60000");
    both.create("fresh", 2);

    assertThat(lookUp("fresh")).containsExactly(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    assertThat(lookUp("fresh", DLT)).last().isEqualTo(ErrorCode.NONE);

    both.cluster.await(() -> both.image().topics().find("fresh") != null);
    assertThat(both.mirror("fresh").state()).isEqualTo(MirrorState.MIRRORING);
  }

  @Test
  void aSourceThatIsDownHoldsNoTopicBack() {
    start(Map.of(), Map.of());
    both.killSource();

    assertUsable(DLT);
  }

  @Test
  void aNameThatTheLinksUserMayNotDescribeIsCreated() {
    start(LinkedClusters.AUTHORIZER, Map.of());
    both.addAcls(both.source, "DENY User:* ALL TOPIC " + DLT);

    assertUsable(DLT);
  }

  @Test
  void theInternalTopicOfAStreamsGroupIsCreated() {
    start(Map.of(), Map.of());
    var subtopology =
        new StreamsGroupHeartbeatRequest.Subtopology()
            .subtopologyId("0")
            .sourceTopics(List.of("orders"))
            .stateChangelogTopics(
                List.of(new StreamsGroupHeartbeatRequest.TopicInfo().name("app-changelog")));
    var join =
        new StreamsGroupHeartbeatRequest()
            .groupId("app")
            .memberId("m")
            .processId("p")
            .rebalanceTimeoutMs(60_000)
            .activeTasks(List.of())
            .standbyTasks(List.of())
            .warmupTasks(List.of())
            .topology(
                new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(subtopology)));

    both.cluster.await(
        () ->
            both.coordinator(both.destination, "app")
                    .<StreamsGroupHeartbeatResponse>ask(0, join)
                    .errorCode()
                == 0);
    both.passMs(1_000);

    assertThat(both.image().topics().find("app-changelog")).isNotNull();
    assertThat(write("app-changelog")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void anUnusedTopicBecomesAMirrorWhenTheSourceGetsItsName() {
    start(Map.of(), Map.of());
    assertThat(lookUp("late")).containsExactly(ErrorCode.NONE);

    new Topics(both.source).create("late", 3, Map.of("retention.ms", "777777777"));
    both.passMs(100);
    both.produce("late", 2);
    both.settle();

    assertThat(both.verified()).isEmpty();
    assertThat(both.configs("late")).containsEntry("retention.ms", "777777777");
    both.change(Action.CUTOVER);
    both.awaitPromoted("late");
    assertThat(both.mirror("late").partitions())
        .map(it -> it.end().offset())
        .containsExactly(2L, 0L, 0L);
  }

  @ParameterizedTest
  @EnumSource(names = {"CUTOVER", "FAILOVER"})
  void aLinkThatHasPromotedAllItsTopicsTakesNoneOver(Action promotion) {
    start(Map.of(), Map.of());
    assertThat(lookUp(DLT)).containsExactly(ErrorCode.NONE);
    both.change(promotion);
    both.awaitPromoted("orders");

    both.create(DLT, 0);
    both.settle();

    assertUsable(DLT);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void aTopicWithRecordsOrMorePartitionsIsKeptAndRaisesAnAlert(String partitions, boolean writes) {
    start(Map.of(), Map.of("num.partitions", partitions));
    assertThat(lookUp(DLT)).containsExactly(ErrorCode.NONE);
    if (writes) {
      assertUsable(DLT);
    }

    both.create(DLT, 2);
    both.settle();

    assertThat(both.report().alerts()).singleElement().asString().startsWith("topic " + DLT);
    assertThat(both.differences()).singleElement().asString().startsWith("LASTING topic " + DLT);
    assertUsable(DLT);
  }
}
