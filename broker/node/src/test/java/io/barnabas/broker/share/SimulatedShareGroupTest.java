package io.barnabas.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.JobQueueTag;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole broker of three shards in virtual time, and members that speak the protocol. */
@Tag("slow")
class SimulatedShareGroupTest {
  private static final int PARTITIONS = 4;
  private static final byte ACCEPT = 1;
  private static final byte RELEASE = 2;
  private static final byte REJECT = 3;

  private SimulatedBroker broker = withShards(3);
  private WireClient admin;
  private Uuid topicId;

  private static SimulatedBroker withShards(int shards) {
    return new SimulatedBroker(shards)
        .set("share.coordinator.state.topic.num.partitions", "2")
        .set("offsets.topic.num.partitions", "1")
        .set("errors.deadletterqueue.auto.create.topics.enable", "true");
  }

  private final class Member {
    final WireClient client = broker.connect();
    final String id;
    int epoch;

    Member(String id) {
      this.id = id;
    }

    Member join() {
      var request =
          new ShareGroupHeartbeatRequest()
              .groupId("g")
              .memberId(id)
              .subscribedTopicNames(List.of("jobs"));
      ShareGroupHeartbeatResponse joined = client.ask(1, request);
      assertThat(joined.assignment().topicPartitions().getFirst().partitions()).isNotEmpty();
      return this;
    }

    /** Builds a fetch for all partitions, with the acknowledgements in partition 0. */
    ShareFetchRequest request(int maxWaitMs, AcknowledgementBatch... acks) {
      var partitions =
          IntStream.range(0, PARTITIONS)
              .mapToObj(
                  it ->
                      new ShareFetchRequest.FetchPartition()
                          .partitionIndex(it)
                          .acknowledgementBatches(it == 0 ? List.of(acks) : List.of()))
              .toList();
      return new ShareFetchRequest()
          .groupId("g")
          .memberId(id)
          .shareSessionEpoch(epoch++)
          .maxWaitMs(maxWaitMs)
          .maxRecords(100)
          .topics(
              List.of(new ShareFetchRequest.FetchTopic().topicId(topicId).partitions(partitions)));
    }

    List<String> fetch(int maxWaitMs, AcknowledgementBatch... acks) {
      return deliveries(client.ask(2, request(maxWaitMs, acks)));
    }
  }

  /** Formats each acquired range as partition:firstOffset-lastOffset/deliveryCount. */
  private static List<String> deliveries(ShareFetchResponse response) {
    assertThat(response.errorCode()).isZero();
    List<String> all = new ArrayList<>();
    for (var partition :
        response.responses().stream().flatMap(it -> it.partitions().stream()).toList()) {
      assertThat(partition.errorCode() | partition.acknowledgeErrorCode())
          .as("%s", partition)
          .isZero();
      partition
          .acquiredRecords()
          .forEach(
              it ->
                  all.add(
                      "%d:%d-%d/%d"
                          .formatted(
                              partition.partitionIndex(),
                              it.firstOffset(),
                              it.lastOffset(),
                              it.deliveryCount())));
    }
    return all;
  }

  private static AcknowledgementBatch ack(long offset, byte type) {
    return new AcknowledgementBatch()
        .firstOffset(offset)
        .lastOffset(offset)
        .acknowledgeTypes(List.of(type));
  }

  @BeforeEach
  void start() {
    broker.start();
    admin = broker.connect();
    CreateTopicsResponse created =
        admin.ask(
            7,
            new CreateTopicsRequest()
                .topics(
                    List.of(
                        new CreatableTopic()
                            .name("jobs")
                            .numPartitions(PARTITIONS)
                            .replicationFactor((short) 1))));
    topicId = created.topics().getFirst().topicId();
    configure("share.auto.offset.reset", "earliest");
    admin.ask(3, new FindCoordinatorRequest().key("g"));
    broker.runForMs(1_000);
  }

  private void configure(String name, String value) {
    var config = new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value);
    var group =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 32)
            .resourceName("g")
            .configs(List.of(config));
    IncrementalAlterConfigsResponse altered =
        admin.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(group)));
    assertThat(altered.responses().getFirst().errorMessage()).isNull();
  }

  @Test
  void aBrokerWithManyShardsFillsAResponseFromOnePartition() {
    broker = withShards(31);
    start();
    for (int i = 0; i < 100; i++) {
      new Topics(admin).produce("jobs", 0, Topics.batch(10_000));
    }

    assertThat(new Member("a").join().fetch(500)).hasSize(100);
  }

  private void produce(int partition, int records) {
    RecordBatchBuilder batch = new RecordBatchBuilder();
    IntStream.range(0, records)
        .forEach(it -> batch.add(broker.world().wallMs(), null, UTF_8.encode("v" + it)));
    var data =
        new ProduceRequest.PartitionProduceData()
            .index(partition)
            .records(Outbound.of(batch.build()));
    admin.ask(
        9,
        new ProduceRequest()
            .acks((short) -1)
            .topicData(
                List.of(
                    new ProduceRequest.TopicProduceData()
                        .name("jobs")
                        .partitionData(List.of(data)))));
  }

  /** -1 is the latest offset, -2 the earliest. */
  private long offsetOf(String topic, int partition, long which) {
    var wanted =
        new ListOffsetsRequest.ListOffsetsPartition().partitionIndex(partition).timestamp(which);
    ListOffsetsResponse listed =
        admin.ask(
            5,
            new ListOffsetsRequest()
                .replicaId(-1)
                .topics(
                    List.of(
                        new ListOffsetsRequest.ListOffsetsTopic()
                            .name(topic)
                            .partitions(List.of(wanted)))));
    return listed.topics().getFirst().partitions().getFirst().offset();
  }

  @Test
  void aNewMemberNeedsOneHeartbeatAndOneFetchForItsFirstRecord() {
    produce(2, 3);

    assertThat(new Member("a").join().fetch(300)).containsExactly("2:0-2/1");
  }

  @ParameterizedTest
  @CsvSource({"false, 5, 0", "true, 8, 127"})
  void onlyAJobQueueBacksOffAndPassesTheDeliveryLimit(boolean isTagged, int count, int seconds) {
    produce(0, 1);
    Member member = new Member("a").join();
    long beganMs = broker.world().wallMs();
    List<Long> timesMs = new ArrayList<>();
    AcknowledgementBatch[] acks = {};
    while (broker.world().wallMs() - beganMs < 200_000) {
      ShareFetchRequest request = member.request(10_000, acks);
      acks = new AcknowledgementBatch[0];
      if (!deliveries(member.client.ask(2, isTagged ? JobQueueTag.addTo(request) : request))
          .isEmpty()) {
        timesMs.add(broker.world().wallMs());
        acks = new AcknowledgementBatch[] {ack(0, RELEASE)};
      }
    }
    assertThat(timesMs).hasSize(count);
    assertThat((timesMs.getLast() - timesMs.getFirst()) / 1_000).isEqualTo(seconds);
  }

  @Test
  void eachBatchWakesOneOfTheWaitingMembers() {
    List<Member> members = Stream.of("a", "b", "c").map(id -> new Member(id).join()).toList();
    members.forEach(it -> it.client.send(2, it.request(30_000)));
    broker.runForMs(1_000);

    produce(1, 1);
    broker.runForMs(100);
    assertThat(members).filteredOn(it -> it.client.hasAnswer()).hasSize(1);
    produce(1, 1);
    broker.runForMs(100);
    assertThat(members).filteredOn(it -> it.client.hasAnswer()).hasSize(2);

    members.forEach(it -> it.client.close());
    broker.runForMs(100);
    assertThat(broker.openExchanges()).isZero();
  }

  @Test
  void whatComesBetweenTwoFetchesIsDeliveredByTheNext() {
    Member member = new Member("a").join();
    assertThat(member.fetch(1_000)).isEmpty();
    produce(1, 1);
    produce(3, 1);
    broker.runForMs(100);

    assertThat(member.fetch(1_000)).containsExactlyInAnyOrder("1:0-0/1", "3:0-0/1");
    produce(1, 1);
    assertThat(member.fetch(0)).containsExactly("1:1-1/1");
  }

  @Test
  void membersBetweenTwoFetchesDoNotHoldUpOneThatWaits() {
    for (int i = 0; i < 20; i++) {
      assertThat(new Member("busy" + i).join().fetch(300)).isEmpty();
    }
    Member member = new Member("a").join();
    member.client.send(2, member.request(30_000));
    broker.runForMs(1_000);

    produce(1, 1);
    broker.runForMs(50);

    assertThat(member.client.hasAnswer()).isTrue();
  }

  @Test
  void aForgottenPartitionDeliversNothing() {
    Member member = new Member("a").join();
    member.fetch(1_000);
    var forgotten = new ShareFetchRequest.ForgottenTopic().topicId(topicId).partitions(List.of(1));
    ShareFetchRequest request =
        member.request(1_000).topics(List.of()).forgottenTopicsData(List.of(forgotten));
    member.client.send(2, request);
    broker.runForMs(100);

    produce(1, 1);

    assertThat(deliveries(member.client.receive(2, request))).isEmpty();
  }

  @Test
  void aWaitingFetchGetsWhatANewSettingReleases() {
    configure("share.isolation.level", "read_committed");
    assertThat(new TransactionalProducer(broker, "open").write("jobs", 1))
        .isEqualTo(ErrorCode.NONE);
    Member member = new Member("a").join();
    assertThat(member.fetch(1_000)).isEmpty();

    configure("share.isolation.level", "read_uncommitted");

    assertThat(member.fetch(1_000)).containsExactly("1:0-0/1");
  }

  @Test
  void aFetchWaitsForItsMinBytesOfAllPartitionsTogether() {
    Member member = new Member("a").join();
    ShareFetchRequest request = member.request(30_000).minBytes(200);
    member.client.send(2, request);
    produce(0, 1);
    produce(1, 1);
    broker.runForMs(1_000);
    assertThat(member.client.hasAnswer()).isFalse();

    produce(0, 1);
    broker.runForMs(100);

    assertThat(member.client.hasAnswer()).isTrue();
    assertThat(deliveries(member.client.receive(2, request)))
        .containsExactlyInAnyOrder("0:0-0/1", "0:1-1/1", "1:0-0/1");
  }

  @Test
  void aFetchLocksNothingWhileItWaitsForItsMinBytesAndTakesTheRestAtItsEnd() {
    Member patient = new Member("a").join();
    ShareFetchRequest request = patient.request(5_000).minBytes(10_000);
    patient.client.send(2, request);
    produce(0, 1);
    broker.runForMs(1_000);
    assertThat(new Member("b").join().fetch(1_000)).containsExactly("0:0-0/1");

    produce(1, 1);
    broker.runForMs(1_000);
    assertThat(patient.client.hasAnswer()).isFalse();

    assertThat(deliveries(patient.client.receive(2, request))).containsExactly("1:0-0/1");
  }

  @Test
  void theRecordsOfALostConnectionGoToAnotherMember() {
    produce(0, 2);
    Member lost = new Member("a").join();
    lost.fetch(1_000);

    lost.client.close();

    assertThat(new Member("b").join().fetch(1_000)).containsExactly("0:0-1/2");
  }

  @Test
  void anAnsweredAcknowledgementSurvivesAPowerCut() {
    produce(0, 3);
    Member member = new Member("a").join();
    member.fetch(1_000);
    member.fetch(0, ack(1, ACCEPT));

    broker.crash();
    broker.start();

    assertThat(new Member("b").fetch(5_000)).containsExactly("0:0-0/1", "0:2-2/1");
  }

  /** A fetch reads the segment three times: to find, verify and load the batch. */
  @Test
  void whicheverReadFailsTheMemberHearsOfAStorageError() {
    produce(0, 3);
    for (int failing = 1; failing <= 3; failing++) {
      broker.crash();
      broker.start();
      broker.runForMs(1_000);
      AtomicInteger left = new AtomicInteger(failing);
      broker
          .volume()
          .setFaults(
              it ->
                  it.kind() == Kind.READ
                          && it.path().toString().matches(".*jobs-0/.*log")
                          && left.decrementAndGet() == 0
                      ? Fault.FAIL
                      : Fault.NONE);
      Member member = new Member("a").join();

      ShareFetchResponse response = member.client.ask(2, member.request(1_000));

      assertThat(response.responses().getFirst().partitions())
          .as("read %d", failing)
          .anyMatch(it -> it.errorCode() == ErrorCode.KAFKA_STORAGE_ERROR.code());
    }
  }

  @Test
  void stateSurvivesPruningAnIdleSharePartitionAndARestart() {
    produce(0, 3);
    Member member = new Member("a").join();
    member.fetch(1_000);
    member.fetch(0, ack(0, ACCEPT), ack(2, ACCEPT));

    broker.runForMs(1_000_000);
    admin = broker.connect();
    assertThat(
            offsetOf(InternalTopics.SHARE_STATE, 0, -2)
                + offsetOf(InternalTopics.SHARE_STATE, 1, -2))
        .isPositive();
    broker.stop();
    broker.crash();
    broker.start();

    assertThat(new Member("b").fetch(5_000)).containsExactly("0:1-1/2");
  }

  @Test
  void deadLettersGoOnlyToATopicThatIsMeantForThem() {
    configure("errors.deadletterqueue.topic.name", "jobs");
    produce(0, 1);
    Member member = new Member("a").join();
    member.fetch(1_000);
    member.fetch(20_000, ack(0, REJECT));
    assertThat(offsetOf("jobs", 0, -1)).isEqualTo(1);

    configure("errors.deadletterqueue.topic.name", "dlq.jobs");
    broker.runForMs(20_000);

    assertThat(offsetOf("dlq.jobs", 0, -1)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHeldDeadLetterIsTriedAgainAfterARestartWithoutAFetch(boolean isClean) {
    configure("errors.deadletterqueue.topic.name", "misnamed");
    produce(0, 1);
    produce(1, 1);
    Member member = new Member("a").join();
    member.fetch(1_000);
    member.fetch(1_000);
    member.fetch(1_000, ack(0, REJECT));
    if (isClean) {
      broker.stop();
    }
    broker.crash();
    broker.start();
    broker.runForMs(10_000);

    admin = broker.connect();
    configure("errors.deadletterqueue.topic.name", "dlq.jobs");
    broker.runForMs(20_000);

    assertThat(offsetOf("dlq.jobs", 0, -1)).isEqualTo(1);
    assertThat(new Member("b").fetch(5_000)).singleElement().asString().startsWith("1:0-0/");
  }

  @Test
  void aWaitingFetchHearsThatItsTopicIsDeleted() {
    Member member = new Member("a").join();
    ShareFetchRequest request = member.request(30_000);
    member.client.send(2, request);
    broker.runForMs(1_000);

    admin.ask(5, new DeleteTopicsRequest().timeoutMs(5_000).topicNames(List.of("jobs")));
    broker.runForMs(1_000);

    assertThat(member.client.hasAnswer()).isTrue();
    ShareFetchResponse response = member.client.receive(2, request);
    assertThat(response.responses().getFirst().partitions()).anyMatch(it -> it.errorCode() != 0);
  }
}
