package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives link coordinators access to the local cluster, which is the destination of their links.
 * Confined to the home shard.
 */
final class Destination {
  private static final long IMAGE_TIMEOUT_MS = 10_000;

  private final BrokerConfig config;
  private final NodeServices node;
  private final HostedMirrors hosted;
  private final ControllerClient controller;
  private final HostedCoordinators<GroupCoordinator> groups;
  private final OtherBrokers leaders;

  /**
   * Separate connections for commits and comparisons, which may be slow and must not delay a
   * failover.
   */
  private final OtherBrokers coordinators;

  private final ShareStateAdmin shareStates;
  private final HostedCoordinators<ShareCoordinator> shareCoordinators;
  private final boolean enforcesAcls;
  private final Map<String, List<MirrorTopic>> mirrors = new HashMap<>();
  private boolean isClosed;

  Destination(MirrorContext context) {
    config = context.config();
    node = context.node();
    hosted = context.hosted();
    groups = context.groups();
    shareStates = context.shares().states(node.home());
    shareCoordinators = context.shares().coordinators();
    controller = new ControllerClient(node.home(), node.controller());
    leaders = context.otherBrokers();
    coordinators = context.otherBrokers();
    enforcesAcls =
        config.authorizer().isPresent() && node.network().plugins().authorizer().isEmpty();
  }

  Shard home() {
    return node.home();
  }

  ShareStateAdmin shareStates() {
    return shareStates;
  }

  long nowMs() {
    return home().clock().monotonicNs() / 1_000_000;
  }

  ClusterImage image() {
    return node.controller().image();
  }

  BrokerConfig config() {
    return EffectiveConfig.of(config, image());
  }

  /** Whether authorization uses the ACLs in the metadata. */
  boolean enforcesAcls() {
    return enforcesAcls;
  }

  @SuppressWarnings("ReferenceEquality") // images share unchanged parts
  void onImage(ClusterImage before, ClusterImage after) {
    if (before.state() != after.state() || before.topics() != after.topics()) {
      mirrors.clear();
    }
    leaders.onImage(before, after);
    coordinators.onImage(before, after);
  }

  List<MirrorTopic> mirrors(String link, MirrorState... states) {
    List<MirrorState> wanted = List.of(states);
    return mirrors.computeIfAbsent(link, _ -> MirrorTopic.all(image(), link)).stream()
        .filter(it -> wanted.contains(it.state()))
        .toList();
  }

  /** Returns the mirror topics that are currently copying from their source. */
  List<MirrorTopic> following(String link) {
    return mirrors(link, MirrorState.MIRRORING, MirrorState.DRAINING);
  }

  <R> CompletionStage<R> submit(Command<R> command) {
    return isClosed ? resigned() : controller.submit(home(), command);
  }

  /**
   * A concurrent change of the topic is not an error, because that change triggers another sync.
   */
  CompletionStage<Void> submit(String link, MirrorCommand command) {
    return submit(new Command.IncrementalAlterConfigs(MirrorWire.request(link, command)))
        .thenCompose(
            response -> {
              if (response.responses().stream()
                  .anyMatch(it -> it.errorCode() == ErrorCode.INVALID_UPDATE_VERSION.code())) {
                return Stages.done();
              }
              MirrorWire.check(response);
              return awaitImage(image -> image.offset() >= MirrorWire.offsetIn(response));
            });
  }

  CompletionStage<Void> awaitImage(Predicate<ClusterImage> hasChange) {
    return ImageWait.until(home(), IMAGE_TIMEOUT_MS, () -> hasChange.test(image()));
  }

  /** Collects each partition's progress. Omits partitions whose current leader did not respond. */
  CompletionStage<Map<TopicPartition, MirrorProgress>> progress(
      String link, Collection<MirrorTopic> topics) {
    Set<Integer> brokers = new TreeSet<>();
    topics.forEach(topic -> topic.topic().partitions().forEach(it -> brokers.add(it.leader())));
    brokers.remove(PartitionImage.NO_LEADER);
    Map<TopicPartition, MirrorProgress> all = new HashMap<>();
    return Stages.all(
            brokers,
            broker ->
                progressAt(broker, link)
                    .exceptionallyCompose(
                        recovery(
                            failure ->
                                Responses.isDenial(failure)
                                    ? CompletableFuture.failedStage(failure)
                                    : CompletableFuture.completedStage(List.of())))
                    .thenAccept(
                        led ->
                            led.stream()
                                .filter(this::isCurrent)
                                .forEach(
                                    it ->
                                        all.put(
                                            new TopicPartition(it.topic(), it.partition()), it))))
        .thenApply(_ -> all);
  }

  private CompletionStage<List<MirrorProgress>> progressAt(int broker, String link) {
    return broker == config.nodeId()
        ? hosted.progress(home(), link)
        : ask(
                leaders,
                broker,
                MirrorWire.describe(link, MirrorDescription.Part.PROGRESS),
                DescribeConfigsResponse.class)
            .thenApply(it -> MirrorWire.description(it).progress());
  }

  private boolean isCurrent(MirrorProgress progress) {
    PartitionImage partition =
        image().topics().findPartition(progress.topic(), progress.partition());
    return partition != null && partition.leaderEpoch() == progress.leaderEpoch();
  }

  /**
   * Completes with whether the topic has never been written to. Fails unless every leader responds.
   */
  CompletionStage<Boolean> isUnused(String name) {
    return ranges(Stream.ofNullable(image().topics().find(name)).toList())
        .thenApply(all -> all.values().stream().allMatch(it -> it.end() == 0));
  }

  /**
   * Returns a mirror topic's replication factor: the source's, capped by the usable brokers, but at
   * least this cluster's default.
   */
  int replicasFor(MetadataResponseTopic origin) {
    int brokers = Drains.of(image()).usableBrokers(image());
    int theirs =
        origin.partitions().stream().mapToInt(it -> it.replicaNodes().size()).min().orElse(1);
    return Math.max(config().defaultReplicationFactor(brokers), Math.min(theirs, brokers));
  }

  CompletionStage<Void> createOffsetsTopic() {
    if (image().topics().find(InternalTopics.OFFSETS) != null) {
      return Stages.done();
    }
    return submit(
            new Command.CreateTopics(
                new CreateTopicsRequest().topics(List.of(groups.topic().creatable(image())))))
        .thenAccept(
            response ->
                response.topics().stream()
                    .filter(it -> it.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                    .forEach(it -> Responses.check(it.errorCode(), "Creating " + it.name())));
  }

  CompletionStage<OffsetCommitResponse> copyOffsets(String link, OffsetCommitRequest request) {
    OffsetCommitRequest tagged = OffsetCopies.tagged(request, link);
    OptionalInt other =
        coordinators.leaderOf(
            new TopicPartition(InternalTopics.OFFSETS, coordinatorOf(request.groupId())));
    return other.isPresent()
        ? ask(coordinators, other.getAsInt(), tagged, OffsetCommitResponse.class)
        : isClosed
            ? resigned()
            : groups.ask(home(), request.groupId(), it -> it.offsets().copy(link, tagged));
  }

  /** If the coordinator is on another broker, this needs Read on the group and its topics. */
  CompletionStage<Void> setShareStarts(String group, Map<TopicPartition, Long> starts) {
    List<AlterShareGroupOffsetsRequestTopic> topics = new ArrayList<>();
    starts.forEach(
        (name, start) -> {
          if (topics.isEmpty() || !topics.getLast().topicName().equals(name.topic())) {
            topics.add(
                new AlterShareGroupOffsetsRequestTopic()
                    .topicName(name.topic())
                    .partitions(new ArrayList<>()));
          }
          topics
              .getLast()
              .partitions()
              .add(
                  new AlterShareGroupOffsetsRequestPartition()
                      .partitionIndex(name.partition())
                      .startOffset(start));
        });
    String what = "Setting the offsets of " + group;
    OptionalInt other =
        coordinators.leaderOf(new TopicPartition(InternalTopics.OFFSETS, coordinatorOf(group)));
    CompletionStage<List<AlterShareGroupOffsetsResponseTopic>> results =
        other.isPresent()
            ? ask(
                    coordinators,
                    other.getAsInt(),
                    new AlterShareGroupOffsetsRequest().groupId(group).topics(topics),
                    AlterShareGroupOffsetsResponse.class)
                .thenApply(
                    it -> {
                      Responses.check(it.errorCode(), what);
                      return it.responses();
                    })
            : isClosed
                ? resigned()
                : groups.ask(
                    home(), group, it -> ShareGroups.of(it).offsets().alter(group, topics));
    return results.thenAccept(
        all ->
            all.forEach(
                its -> its.partitions().forEach(it -> Responses.check(it.errorCode(), what))));
  }

  /**
   * Completes with why a share group may skip or repeat records in this cluster, or with "". Being
   * ahead of the source is fine if the group got there by consuming from a correct start offset.
   */
  CompletionStage<String> faultOf(String link, SharePartitionKey key, ShareStart start) {
    if (!start.isAhead()) {
      return CompletableFuture.completedStage(start.fault());
    }
    int coordinator = shareCoordinators.partitionOf(key.toString());
    OptionalInt other =
        coordinators.leaderOf(new TopicPartition(InternalTopics.SHARE_STATE, coordinator));
    var question = new MirrorQuestion.FindShareStart(key.groupId(), key.topicId(), key.partition());
    CompletionStage<Long> first =
        other.isEmpty()
            ? shareCoordinators.ask(home(), key.toString(), it -> it.firstOffset(key))
            : ask(other.getAsInt(), link, question, MirrorAnswer.ShareStart.class)
                .thenApply(MirrorAnswer.ShareStart::offset);
    return first.thenApply(it -> it >= 0 && it <= start.limit() ? "" : start.fault());
  }

  int coordinatorOf(String group) {
    return groups.partitionOf(group);
  }

  /**
   * Returns the partition numbers of the offsets topic, or none if the topic does not exist yet.
   */
  List<Integer> groupCoordinators() {
    TopicImage topic = image().topics().find(InternalTopics.OFFSETS);
    return IntStream.range(0, topic == null ? 0 : topic.partitions().size()).boxed().toList();
  }

  CompletionStage<MirrorAnswer.Offsets> offsets(String link, int coordinator) {
    OptionalInt other =
        coordinators.leaderOf(new TopicPartition(InternalTopics.OFFSETS, coordinator));
    return other.isPresent()
        ? ask(
            other.getAsInt(),
            link,
            new MirrorQuestion.ReadOffsets(coordinator),
            MirrorAnswer.Offsets.class)
        : isClosed
            ? resigned()
            : groups.askPartition(home(), coordinator, it -> it.offsets().ofLink(link));
  }

  /**
   * Finds the groups that have offsets copied by the link. Skips coordinators that do not respond.
   */
  CompletionStage<Set<String>> copiedGroups(String link) {
    Set<String> all = new TreeSet<>();
    return Stages.all(
            groupCoordinators(),
            coordinator ->
                offsets(link, coordinator)
                    .thenApply(MirrorAnswer.Offsets::groups)
                    .exceptionally(recovery(_ -> List.of()))
                    .thenAccept(
                        found ->
                            found.stream()
                                .filter(Destination::hasCopies)
                                .forEach(it -> all.add(it.id()))))
        .thenApply(_ -> all);
  }

  static boolean hasCopies(MirrorAnswer.Group group) {
    return group.offsets().stream().anyMatch(it -> it.origin() == MirrorAnswer.Origin.LINK);
  }

  /** Fails unless every leader responds. */
  CompletionStage<Map<TopicPartition, LogRange>> ranges(List<TopicImage> topics) {
    return isClosed
        ? resigned()
        : Stages.attempt(() -> LogRange.of(config.nodeId(), node, leaders, topics));
  }

  /** Returns empty if this broker is the leader, or if there is no leader. */
  OptionalInt leaderOf(TopicPartition partition) {
    return leaders.leaderOf(partition);
  }

  <R> CompletionStage<R> askLeader(TopicPartition partition, PartitionQuestion<R> question) {
    return isClosed ? resigned() : node.partitions().ask(home(), partition, question);
  }

  <A extends MirrorAnswer> CompletionStage<A> ask(
      int broker, String link, MirrorQuestion question, Class<A> type) {
    return ask(coordinators, broker, MirrorWire.ask(link, question), DescribeConfigsResponse.class)
        .thenApply(it -> MirrorWire.answer(it, type));
  }

  private <R extends Message> CompletionStage<R> ask(
      OtherBrokers over, int broker, Message request, Class<R> type) {
    return isClosed ? resigned() : over.ask(home(), broker, request, type);
  }

  private static <R> CompletionStage<R> resigned() {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.NOT_COORDINATOR, "this broker no longer coordinates links"));
  }

  void close() {
    isClosed = true;
    leaders.close();
    coordinators.close();
  }
}
