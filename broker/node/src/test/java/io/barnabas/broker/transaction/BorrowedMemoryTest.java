package io.barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.StateMemory.Account;
import io.barnabas.environment.StateMemory.Kind;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers with a hundredth of the heap of a 2 GB container. */
@Tag("slow")
class BorrowedMemoryTest {
  private static final long HEAP_BYTES = (495L << 20) / 100;
  private static final long SECOND_NS = 1_000_000_000;

  private final Map<String, String> settings = new HashMap<>();
  private SimulatedQuorum cluster = SimulatedQuorum.growing(1);
  private Broker broker;
  private WireClient client;

  BorrowedMemoryTest() {
    useHeap(HEAP_BYTES);
    settings.put("process.roles", "");
    settings.put("controller.listener.names", "");
    settings.put("listeners", "PLAINTEXT://127.0.0.1:10001");
    settings.put("offsets.topic.num.partitions", "1");
    settings.put("transaction.state.log.num.partitions", "1");
  }

  private void useHeap(long bytes) {
    cluster.world().useBudget(new ResourceBudget(bytes, 100L << 20, 65_536, 1));
  }

  private void start() {
    broker = cluster.await(cluster.begin(1, settings));
    connect();
  }

  private void connect() {
    client = cluster.connect(1);
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 0));
    client.ask(3, new FindCoordinatorRequest().key("any").keyType((byte) 1));
  }

  private void startWithTopic() {
    start();
    new Topics(client).create("orders", 1);
    pass(2);
  }

  private void restart() {
    cluster.kill(1);
    start();
    pass(2);
  }

  private void pass(int seconds) {
    cluster.world().runFor(seconds * SECOND_NS);
  }

  private Account account(int node, Kind kind) {
    return cluster.process(node).shards().getFirst().stateMemory().of(kind);
  }

  /** Returns a name with the length of a UUID. */
  private static String name(int number) {
    return "%036d".formatted(number);
  }

  private static ErrorCode initialize(WireClient client, String id) {
    InitProducerIdResponse response =
        client.ask(4, new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(60_000));
    return ErrorCode.forCode(response.errorCode());
  }

  private ErrorCode initialize(int number) {
    return initialize(client, name(number));
  }

  private ErrorCode commit(String group) {
    OffsetCommitRequestTopic topic =
        new OffsetCommitRequestTopic()
            .name("orders")
            .partitions(List.of(new OffsetCommitRequestPartition()));
    OffsetCommitResponse response =
        client.ask(8, new OffsetCommitRequest().groupId(group).topics(List.of(topic)));
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  private ErrorCode commit(int number) {
    return commit(name(number));
  }

  private ErrorCode create(String topic, int partitions) {
    CreatableTopic wanted =
        new CreatableTopic().name(topic).numPartitions(partitions).replicationFactor((short) 1);
    CreateTopicsResponse response =
        client.ask(7, new CreateTopicsRequest().topics(List.of(wanted)).timeoutMs(60_000));
    return ErrorCode.forCode(response.topics().getFirst().errorCode());
  }

  private ErrorCode produce(long producerId) {
    return Topics.error(new Topics(client).produce("orders", 0, Topics.batch(producerId, 0)));
  }

  /** Returns how many entries are accepted before the first is rejected. */
  private static int fill(IntFunction<ErrorCode> add, ErrorCode refusal) {
    int count = 0;
    ErrorCode error = add.apply(0);
    while (error == ErrorCode.NONE && count < 20_000) {
      error = add.apply(++count);
    }
    assertThat(error).isEqualTo(refusal);
    return count;
  }

  @Test
  void transactionalIdsBorrowLeaveRoomForOtherKindsAndLoadAgain() {
    startWithTopic();
    assertThat(IntStream.range(0, 500).mapToObj(this::commit)).containsOnly(ErrorCode.NONE);
    int ids;
    try (Warnings warnings = new Warnings()) {
      ids = fill(this::initialize, ErrorCode.POLICY_VIOLATION);
      assertThat(ids).isGreaterThan(5_000);
      pass(15);
      assertThat(warnings.with("The limit on"))
          .singleElement()
          .asString()
          .contains("transactional_ids");
    }

    assertThat(IntStream.range(500, 700).mapToObj(this::commit)).containsOnly(ErrorCode.NONE);
    assertThat(IntStream.range(0, 200).mapToObj(this::produce)).containsOnly(ErrorCode.NONE);
    assertThat(create("more", 10)).isEqualTo(ErrorCode.NONE);
    restart();

    ListTransactionsResponse listed = client.ask(0, new ListTransactionsRequest());
    assertThat(listed.transactionStates()).hasSize(ids);
    assertThat(initialize(0)).isEqualTo(ErrorCode.NONE);
    assertThat(initialize(ids)).isEqualTo(ErrorCode.POLICY_VIOLATION);
  }

  @Test
  void groupsBorrowFromPartitions() {
    startWithTopic();

    int groups = fill(this::commit, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    restart();

    assertThat(groups).isGreaterThan(5_000);
    ListGroupsResponse listed = client.ask(4, new ListGroupsRequest());
    assertThat(listed.groups()).hasSize(groups);
    assertThat(create("many", 100)).isEqualTo(ErrorCode.POLICY_VIOLATION);
    assertThat(create("few", 20)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void partitionsBorrowFromGroups() {
    startWithTopic();

    assertThat(create("many", 450)).isEqualTo(ErrorCode.NONE);
    pass(2);

    assertThat(fill(this::commit, ErrorCode.INVALID_COMMIT_OFFSET_SIZE)).isBetween(500, 1_100);
  }

  @Test
  void groupsWithLongNamesCanAllBeListed() {
    startWithTopic();

    int groups = fill(i -> commit(i + "界".repeat(2_000)), ErrorCode.INVALID_COMMIT_OFFSET_SIZE);

    ListGroupsResponse listed = client.ask(4, new ListGroupsRequest());
    assertThat(listed.groups()).hasSize(groups);
  }

  @Test
  void producerIdsBorrowToo() {
    useHeap(HEAP_BYTES / 10);
    startWithTopic();
    IntFunction<ErrorCode> paced =
        id -> {
          pass(id % 50 == 0 ? 1 : 0);
          return produce(id);
        };

    assertThat(fill(paced, ErrorCode.POLICY_VIOLATION)).isGreaterThan(4_500);
    pass(6); // logs are measured each second, and the gauge every five

    assertThat(broker.observed().limitUsage().get("producer_ids")).isBetween(100L, 102L);
    assertThat(commit(0)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aSetLimitOnPartitionsIsWatchedToo() {
    settings.put("max.broker.partitions", "20");
    startWithTopic();
    try (Warnings warnings = new Warnings()) {
      create("more", 12);
      pass(5);
      assertThat(warnings.with("The limit on")).isEmpty();

      create("last", 1);
      pass(15);
      assertThat(warnings.with("The limit on partitions is 80% used")).hasSize(1);
    }
    assertThat(broker.observed().limitUsage()).containsEntry("partitions", 80L);
  }

  @Test
  void expiredIdsInTheLogsDoNotLoadAllAtOnceIntoMemoryThatIsLent() {
    useHeap(10 * HEAP_BYTES);
    settings.put("transaction.state.log.num.partitions", "20");
    settings.put("transactional.id.expiration.ms", "60000");
    settings.put("transaction.remove.expired.transaction.cleanup.interval.ms", "10000");
    startWithTopic();
    String suffix = "x".repeat(20_000);
    fill(i -> initialize(client, i + suffix), ErrorCode.POLICY_VIOLATION);
    pass(80);
    int groups = fill(i -> commit(i + suffix), ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
    cluster.kill(1);

    var _ = cluster.begin(1, settings);
    long peakBytes = 0;
    for (int i = 0; i < 100_000; i++) {
      cluster.world().runFor(50_000);
      long usedBytes =
          account(1, Kind.GROUPS).usedBytes() + account(1, Kind.TRANSACTIONAL_IDS).usedBytes();
      peakBytes = Math.max(peakBytes, usedBytes);
    }

    assertThat(peakBytes).isBetween(4 * HEAP_BYTES, 65 * HEAP_BYTES / 10);
    ListGroupsResponse listed = cluster.connect(1).ask(4, new ListGroupsRequest());
    assertThat(listed.groups()).hasSize(groups);
    assertThat(account(1, Kind.TRANSACTIONAL_IDS).usedBytes()).isZero();
  }

  @Test
  void aBrokerKeepsRoomForTheCoordinatorsThatItFollows() {
    cluster = SimulatedQuorum.ofVoters(1, 3);
    useHeap(10 * HEAP_BYTES);
    cluster.start(1, 2, 3);
    connect();
    pass(5);
    List<WireClient> clients = IntStream.rangeClosed(1, 3).mapToObj(cluster::connect).toList();
    for (int i = 0; i < 1_200; i++) {
      String id = i + "x".repeat(20_000);
      clients.forEach(it -> initialize(it, id));
    }
    List<Account> accounts =
        IntStream.rangeClosed(1, 3).mapToObj(it -> account(it, Kind.TRANSACTIONAL_IDS)).toList();
    long allBytes = accounts.stream().mapToLong(Account::usedBytes).sum();

    cluster.kill(3);
    pass(20);

    assertThat(allBytes).isBetween(4 * HEAP_BYTES, 5 * HEAP_BYTES);
    assertThat(accounts.get(0).usedBytes() + accounts.get(1).usedBytes()).isEqualTo(allBytes);
  }
}
