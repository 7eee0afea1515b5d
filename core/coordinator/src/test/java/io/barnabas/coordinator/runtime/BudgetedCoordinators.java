package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.group.assembly.GroupConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.classic.ClassicConfig;
import io.barnabas.coordinator.group.consumer.ConsumerProtocol;
import io.barnabas.coordinator.group.consumer.UniformSettings;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.offset.OffsetConfig;
import io.barnabas.coordinator.group.share.FakeShareStates;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.coordinator.group.streams.StreamsGroups;
import io.barnabas.coordinator.group.streams.StreamsSettings;
import io.barnabas.coordinator.group.streams.task.StickyAssignor;
import io.barnabas.coordinator.transaction.InitializationRequest;
import io.barnabas.coordinator.transaction.TransactionConfig;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.TransactionRecords;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A group coordinator and a transaction coordinator that share a budget, plus their clients. */
final class BudgetedCoordinators {
  static final int RETENTION_MS = 3_600_000;
  private static final int SESSION_MS = 1_800_000;
  private static final TopicCatalog TOPICS =
      TopicCatalog.of(1, List.of(new Topic.WithoutRacks(new Uuid(1, 1), "orders", 1)));
  private static final GroupConfig GROUPS =
      new GroupConfig(
          new ClassicConfig(0, 1, SESSION_MS, Integer.MAX_VALUE),
          new OffsetConfig(4_096, RETENTION_MS, RETENTION_MS),
          ConsumerProtocol.with(
              new UniformSettings(SESSION_MS, 5_000, 1_000, Integer.MAX_VALUE, 600_000)));
  private static final TransactionConfig TRANSACTIONS =
      new TransactionConfig(60_000, RETENTION_MS, RETENTION_MS, RETENTION_MS);

  enum Item {
    OFFSET(ErrorCode.INVALID_COMMIT_OFFSET_SIZE),
    CLASSIC_GROUP(ErrorCode.GROUP_MAX_SIZE_REACHED),
    CONSUMER_GROUP(ErrorCode.GROUP_MAX_SIZE_REACHED),
    EXPECTED_MEMBER(ErrorCode.GROUP_MAX_SIZE_REACHED),
    CONSUMER_MEMBER(ErrorCode.GROUP_MAX_SIZE_REACHED),
    SHARE_GROUP(ErrorCode.GROUP_MAX_SIZE_REACHED),
    STREAMS_GROUP(ErrorCode.GROUP_MAX_SIZE_REACHED),
    TRANSACTIONAL_ID(ErrorCode.POLICY_VIOLATION);

    final ErrorCode atBound;

    Item(ErrorCode atBound) {
      this.atBound = atBound;
    }
  }

  final RuntimeWorld world = new RuntimeWorld(1);
  final StoredBatches transactionBatches = new StoredBatches();
  final SimulatedLog transactionLog =
      new SimulatedLog(world.shard(), transactionBatches, world.world.randomness().fork());
  StateBudget budget;
  CoordinatorRuntime<GroupCoordinator> groups;
  CoordinatorRuntime<TransactionCoordinator> transactions;
  private long nextProducerId;

  BudgetedCoordinators(long limitBytes) {
    world.log().limitBatches(500_000);
    transactionLog.limitBatches(500_000);
    load(limitBytes);
  }

  void load(long limitBytes) {
    budget = new StateBudget("tests", limitBytes);
    groups =
        new CoordinatorRuntime<>(
            world.shard(),
            world.log(),
            new GroupRecordTypes(),
            context ->
                new GroupCoordinator(
                    context,
                    () -> TOPICS,
                    GROUPS,
                    new GroupMetrics() {},
                    BudgetedCoordinators::protocols),
            CoordinatorMetrics.NONE,
            budget);
    transactions =
        new CoordinatorRuntime<>(
            world.shard(),
            transactionLog,
            RecordTypes.of(TransactionRecords::readKey, TransactionRecords::readValue),
            context ->
                new TransactionCoordinator(
                    context,
                    TRANSACTIONS,
                    1,
                    (_, _) -> CompletableFuture.completedStage(null),
                    () -> CompletableFuture.completedStage(nextProducerId++)),
            CoordinatorMetrics.NONE,
            budget);
    world.shard().execute(groups::load);
    world.shard().execute(transactions::load);
    world.settle();
  }

  void unload() {
    world.shard().execute(groups::unload);
    world.shard().execute(transactions::unload);
    world.settle();
  }

  <T> T await(Supplier<CompletionStage<T>> request) {
    return world.await(world.onShard(request));
  }

  /** Adds an item. A new group is created with one member. */
  ErrorCode add(Item item, String name) {
    try {
      return ErrorCode.forCode(
          switch (item) {
            case OFFSET -> commit(name);
            case CLASSIC_GROUP -> joinAndSync(name);
            case CONSUMER_GROUP -> heartbeat(name, "member-" + name);
            case EXPECTED_MEMBER -> join("shared", 9).memberId().isEmpty() ? (short) -1 : 0;
            case CONSUMER_MEMBER -> heartbeat("shared", name);
            case SHARE_GROUP -> joinShare(name);
            case STREAMS_GROUP -> joinStreams(name);
            case TRANSACTIONAL_ID -> {
              initialize(name, null);
              yield 0;
            }
          });
    } catch (CompletionException e) {
      return ((RefusedException) e.getCause()).error();
    }
  }

  ProducerIdentity initialize(String id, ProducerIdentity known) {
    return await(
        () -> transactions.ask(it -> it.initialize(new InitializationRequest(id, 60_000, known))));
  }

  private short commit(String group) {
    OffsetCommitRequest request =
        new OffsetCommitRequest()
            .groupId(group)
            .topics(
                List.of(
                    new OffsetCommitRequestTopic()
                        .name("orders")
                        .partitions(List.of(new OffsetCommitRequestPartition()))));
    return await(() -> groups.ask(it -> it.offsets().commit(request, (short) 9)))
        .topics()
        .getFirst()
        .partitions()
        .getFirst()
        .errorCode();
  }

  private JoinGroupResponse join(String group, int version) {
    JoinGroupRequest request =
        new JoinGroupRequest()
            .groupId(group)
            .sessionTimeoutMs(SESSION_MS)
            .rebalanceTimeoutMs(60_000)
            .protocolType("consumer")
            .protocols(
                List.of(
                    new JoinGroupRequestProtocol()
                        .name("range")
                        .metadata(ByteBuffer.allocate(30))));
    return await(() -> groups.ask(it -> it.joinGroup(requester(version), request)));
  }

  private short joinAndSync(String group) {
    JoinGroupResponse joined = join(group, 3);
    SyncGroupRequest request =
        new SyncGroupRequest()
            .groupId(group)
            .memberId(joined.memberId())
            .generationId(joined.generationId())
            .assignments(
                List.of(
                    new SyncGroupRequestAssignment()
                        .memberId(joined.memberId())
                        .assignment(ByteBuffer.allocate(30))));
    return await(() -> groups.ask(it -> it.syncGroup(request))).errorCode();
  }

  private short heartbeat(String group, String member) {
    ConsumerGroupHeartbeatRequest request =
        new ConsumerGroupHeartbeatRequest()
            .groupId(group)
            .memberId(member)
            .rebalanceTimeoutMs(60_000)
            .subscribedTopicNames(List.of("orders"))
            .topicPartitions(List.of());
    return await(
            () ->
                groups.ask(
                    it ->
                        it.consumer().heartbeat(request, new HeartbeatSender(requester(1), true))))
        .errorCode();
  }

  private static List<GroupProtocol> protocols(GroupProtocol.Host host) {
    MemberSettings members = new MemberSettings(SESSION_MS, 5_000, 1_000, Integer.MAX_VALUE);
    StreamsSettings streams =
        new StreamsSettings(members, 0, new StickyAssignor.Rules(0, List.of()), 1, 1);
    return List.of(
        new ShareGroups(host, _ -> members, FakeShareStates.forgetful(), 1_000),
        new StreamsGroups(host, _ -> streams));
  }

  private short joinShare(String group) {
    var request =
        new ShareGroupHeartbeatRequest()
            .groupId(group)
            .memberId("member-" + group)
            .subscribedTopicNames(List.of("orders"));
    return await(
            () ->
                groups.ask(
                    it ->
                        ShareGroups.of(it)
                            .heartbeat(request, new HeartbeatSender(requester(1), true))))
        .errorCode();
  }

  private short joinStreams(String group) {
    var subtopology =
        new StreamsGroupHeartbeatRequest.Subtopology()
            .subtopologyId("0")
            .sourceTopics(List.of("orders"));
    var request =
        new StreamsGroupHeartbeatRequest()
            .groupId(group)
            .memberId("member-" + group)
            .processId(group)
            .rebalanceTimeoutMs(60_000)
            .topology(
                new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(subtopology)))
            .activeTasks(List.of())
            .standbyTasks(List.of())
            .warmupTasks(List.of());
    return await(
            () ->
                groups.ask(
                    it ->
                        StreamsGroups.of(it)
                            .heartbeat(request, new HeartbeatSender(requester(1), true))))
        .response()
        .errorCode();
  }

  private static Requester requester(int version) {
    return new Requester("client-" + version, "/127.0.0." + version, (short) version, null);
  }
}
