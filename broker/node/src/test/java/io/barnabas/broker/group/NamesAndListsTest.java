package io.barnabas.broker.group;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.DescribeTransactionsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.SyncGroupResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests names of maximum length, and requests with many duplicate entries. */
class NamesAndListsTest {
  private static final String LONGEST = "x".repeat(Short.MAX_VALUE);

  private final SimulatedBroker broker = new SimulatedBroker(1);
  private WireClient client;
  private Uuid orders;

  @BeforeEach
  void start() {
    broker.world().useBudget(new ResourceBudget(32 << 20, 64 << 20, 65_536, 1));
    broker
        .set("offsets.topic.num.partitions", "1")
        .set("transaction.state.log.num.partitions", "1")
        .start();
    client = broker.connect();
    orders = new Topics(client).create("orders", 1);
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 0));
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 1));
    broker.runForMs(2_000);
  }

  private <R extends Message> R askWithLongestClientId(int version, Message request) {
    ApiKey api = ApiKey.forId(request.apiKey());
    client.send(RequestFrame.encode(api, (short) version, 1, LONGEST, request).bytes());
    @SuppressWarnings("unchecked") // the test names the class of the response
    R response = (R) ResponseFrame.read(api, (short) version, client.receive());
    return response;
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "\u20ac")
  void aClassicMemberWithTheLongestNamesJoins(String letter) {
    JoinGroupResponse joined =
        askWithLongestClientId(
            letter == null ? 3 : 9,
            new JoinGroupRequest()
                .groupId(LONGEST)
                .groupInstanceId(letter == null ? null : letter.repeat(Short.MAX_VALUE / 3))
                .sessionTimeoutMs(30_000)
                .rebalanceTimeoutMs(30_000)
                .protocolType("any")
                .protocols(
                    List.of(
                        new JoinGroupRequestProtocol()
                            .name("any")
                            .metadata(ByteBuffer.allocate(1)))));
    SyncGroupResponse synced =
        client.ask(
            2,
            new SyncGroupRequest()
                .groupId(LONGEST)
                .memberId(joined.memberId())
                .generationId(joined.generationId()));

    assertThat(List.of(joined.errorCode(), synced.errorCode())).containsOnly((short) 0);
    DescribeGroupsResponse described =
        client.ask(6, new DescribeGroupsRequest().groups(List.of(LONGEST)));
    assertThat(described.groups().getFirst().members().getFirst().clientId()).isEqualTo(LONGEST);
  }

  @Test
  void theLongestGroupMemberAndTransactionalIdsWork() {
    ConsumerGroupHeartbeatResponse beat =
        askWithLongestClientId(
            1,
            new ConsumerGroupHeartbeatRequest()
                .groupId(LONGEST)
                .memberId(LONGEST)
                .rebalanceTimeoutMs(30_000)
                .subscribedTopicNames(List.of("orders"))
                .topicPartitions(List.of()));
    InitProducerIdResponse producer =
        client.ask(
            4, new InitProducerIdRequest().transactionalId(LONGEST).transactionTimeoutMs(60_000));

    assertThat(List.of(beat.errorCode(), producer.errorCode())).containsOnly((short) 0);
    ListGroupsResponse listed = client.ask(5, new ListGroupsRequest());
    assertThat(listed.groups().getFirst().groupId()).isEqualTo(LONGEST);
  }

  @Test
  void anErrorThatQuotesTheLongestNameReachesTheClient() {
    DescribeGroupsResponse classic =
        client.ask(6, new DescribeGroupsRequest().groups(List.of(LONGEST)));
    ConsumerGroupDescribeResponse consumer =
        client.ask(1, new ConsumerGroupDescribeRequest().groupIds(List.of(LONGEST)));
    assertThat(
            List.of(
                classic.groups().getFirst().errorCode(), consumer.groups().getFirst().errorCode()))
        .containsOnly(ErrorCode.GROUP_ID_NOT_FOUND.code());
  }

  @Test
  void whatIsNamedManyTimesIsDescribedOnce() {
    DescribeGroupsResponse groups =
        client.ask(5, new DescribeGroupsRequest().groups(List.of("a", "b", "a")));
    DescribeTransactionsResponse transactions =
        client.ask(0, new DescribeTransactionsRequest().transactionalIds(nCopies(9, "a")));
    OffsetFetchResponse offsets =
        client.ask(
            8,
            new OffsetFetchRequest()
                .groups(nCopies(9, new OffsetFetchRequestGroup().groupId("a").topics(null))));
    var byId =
        List.of(
            new MetadataRequestTopic().topicId(orders).name("a"),
            new MetadataRequestTopic().topicId(orders).name("b"));
    MetadataResponse metadata = client.ask(12, new MetadataRequest().topics(byId));

    assertThat(groups.groups()).map(it -> it.groupId()).containsExactly("a", "b");
    assertThat(transactions.transactionStates()).hasSize(1);
    assertThat(offsets.groups()).hasSize(1);
    assertThat(metadata.topics()).hasSize(1);
  }

  @Test
  void aResponseBeyondAQuarterOfTheHeapClosesItsConnectionAlone() {
    assertThat(commit(4097)).isEqualTo(ErrorCode.OFFSET_METADATA_TOO_LARGE.code());
    assertThat(commit(4096)).isZero();
    WireClient greedy = broker.connect();
    greedy.send(5, fetchingOffsets(2_100));
    greedy.awaitClosed();

    assertThat(greedy.hasAnswer()).isFalse();
    OffsetFetchResponse response = client.ask(5, fetchingOffsets(1_900));
    assertThat(response.topics().getFirst().partitions()).hasSize(1_900);
  }

  private short commit(int metadataBytes) {
    var partition = new OffsetCommitRequestPartition().committedMetadata("x".repeat(metadataBytes));
    var topic = new OffsetCommitRequestTopic().name("orders").partitions(List.of(partition));
    OffsetCommitResponse response =
        client.ask(8, new OffsetCommitRequest().groupId("a").topics(List.of(topic)));
    return response.topics().getFirst().partitions().getFirst().errorCode();
  }

  private static OffsetFetchRequest fetchingOffsets(int times) {
    return new OffsetFetchRequest()
        .groupId("a")
        .topics(
            List.of(
                new OffsetFetchRequestTopic().name("orders").partitionIndexes(nCopies(times, 0))));
  }
}
