package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.EndOffsets;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.SharePartitions;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.ShareDeliveries;
import io.barnabas.observability.status.ShareRecord;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Returns the start offsets and lag of share groups. */
public record DescribeShareGroupOffsetsHandler(
    HostedCoordinators<GroupCoordinator> coordinators,
    ProtocolGate gate,
    Supplier<ClusterImage> image,
    Function<Shard, ShareStateAdmin> states,
    EndOffsets ends,
    Optional<SharePartitions> led)
    implements ApiHandler<DescribeShareGroupOffsetsRequest> {
  private static final long UNKNOWN = -1;
  private static final short FIRST_VERSION_WITH_LAG = 1;

  @Override
  public void handle(Call<DescribeShareGroupOffsetsRequest> call) {
    call.answer(
        Stages.gather(call.request().groups(), group -> group(call, group))
            .thenApply(groups -> new DescribeShareGroupOffsetsResponse().groups(groups)));
  }

  private CompletionStage<DescribeShareGroupOffsetsResponseGroup> group(
      Call<DescribeShareGroupOffsetsRequest> call, DescribeShareGroupOffsetsRequestGroup asked) {
    String groupId = asked.groupId();
    return gate.ifAllowed(call, groupId, () -> topicsOf(call, asked))
        .thenCompose(topics -> Stages.gather(topics, topic -> topic(call, groupId, topic)))
        .thenApply(topics -> new DescribeShareGroupOffsetsResponseGroup().topics(topics))
        .exceptionally(
            Failure.explained(
                (code, message) ->
                    new DescribeShareGroupOffsetsResponseGroup()
                        .errorCode(code)
                        .errorMessage(message)))
        .thenApply(group -> group.groupId(groupId));
  }

  /**
   * If the request names no topics, returns all topics for which the group has state and that the
   * client may describe.
   */
  private CompletionStage<List<DescribeShareGroupOffsetsRequestTopic>> topicsOf(
      Call<DescribeShareGroupOffsetsRequest> call, DescribeShareGroupOffsetsRequestGroup asked) {
    if (asked.topics() != null) {
      return CompletableFuture.completedStage(asked.topics());
    }
    String groupId = asked.groupId();
    return coordinators
        .ask(
            call.shard(),
            groupId,
            it -> Decision.answer(ShareGroups.of(it).offsets().initialized(groupId)))
        .thenCompose(
            call.rights()
                .deciding(
                    initialized -> {
                      List<DescribeShareGroupOffsetsRequestTopic> topics = new ArrayList<>();
                      initialized
                          .topics()
                          .forEach(
                              (id, partitions) -> {
                                TopicImage topic = image.get().topics().find(id);
                                if (topic != null && call.rights().cover(TOPIC, topic.name())) {
                                  topics.add(
                                      new DescribeShareGroupOffsetsRequestTopic()
                                          .topicName(topic.name())
                                          .partitions(List.copyOf(partitions)));
                                }
                              });
                      return topics;
                    }));
  }

  private CompletionStage<DescribeShareGroupOffsetsResponseTopic> topic(
      Call<DescribeShareGroupOffsetsRequest> call,
      String groupId,
      DescribeShareGroupOffsetsRequestTopic asked) {
    boolean isAllowed = call.rights().allow(TOPIC, asked.topicName());
    TopicImage topic = isAllowed ? image.get().topics().find(asked.topicName()) : null;
    List<CompletionStage<DescribeShareGroupOffsetsResponsePartition>> partitions =
        new ArrayList<>();
    for (int index : new LinkedHashSet<>(asked.partitions())) {
      CompletionStage<DescribeShareGroupOffsetsResponsePartition> found =
          isAllowed
              ? partition(call, groupId, topic, index)
              : CompletableFuture.failedStage(Rights.refusal(TOPIC));
      partitions.add(
          found
              .exceptionally(
                  Failure.explained(
                      (code, message) -> none().errorCode(code).errorMessage(message)))
              .thenApply(it -> it.partitionIndex(index)));
    }
    return Stages.gather(partitions)
        .thenApply(
            all ->
                new DescribeShareGroupOffsetsResponseTopic()
                    .topicName(asked.topicName())
                    .topicId(topic == null ? Uuid.ZERO : topic.id())
                    .partitions(all));
  }

  /** As in Kafka, an unknown partition gets no offset and no error. */
  private CompletionStage<DescribeShareGroupOffsetsResponsePartition> partition(
      Call<DescribeShareGroupOffsetsRequest> call,
      String groupId,
      @Nullable TopicImage topic,
      int index) {
    if (topic == null || topic.partition(index) == null) {
      return CompletableFuture.completedStage(none());
    }
    var key = new SharePartitionKey(groupId, topic.id(), index);
    var partition = new TopicPartition(topic.name(), index);
    return states
        .apply(call.shard())
        .summarize(key)
        .thenCompose(
            state ->
                progress(call, partition, state)
                    .thenApply(it -> it.leaderEpoch(state.leaderEpoch())))
        .thenCombine(
            deliveries(call, new SharePartitions.Target(key, partition, false)),
            (it, fields) -> it.unknownTaggedFields(fields));
  }

  /**
   * Returns no fields unless the request comes from the console and this broker leads the
   * partition.
   */
  private CompletionStage<List<RawTaggedField>> deliveries(
      Call<DescribeShareGroupOffsetsRequest> call, SharePartitions.Target target) {
    if (led.isEmpty() || !isOfConsole(call)) {
      return CompletableFuture.completedStage(List.of());
    }
    Optional<Long> offset =
        TaggedFields.findLong(call.request().unknownTaggedFields(), ShareRecord.TAG);
    if (offset.isPresent()) {
      return led.get()
          .record(call.shard(), target, offset.get())
          .thenApply(it -> List.of(new RawTaggedField(ShareRecord.TAG, it.toBytes())))
          .exceptionally(recovery(_ -> List.of()));
    }
    return led.get()
        .deliveries(call.shard(), target)
        .thenApply(it -> List.of(new RawTaggedField(ShareDeliveries.TAG, it.toBytes())))
        .exceptionally(recovery(_ -> List.of()));
  }

  private static boolean isOfConsole(Call<DescribeShareGroupOffsetsRequest> call) {
    return TaggedFields.has(call.request().unknownTaggedFields(), ShareDeliveries.TAG);
  }

  /**
   * Kafka reports no start offset before the first acknowledgement. Our leaders store a start
   * offset earlier, without a delivery-complete count, and only the console sees that early offset.
   */
  private CompletionStage<DescribeShareGroupOffsetsResponsePartition> progress(
      Call<DescribeShareGroupOffsetsRequest> call,
      TopicPartition partition,
      ShareStateSummary state) {
    if (state.startOffset() < 0 || (state.deliveryCompleteCount() < 0 && !isOfConsole(call))) {
      return CompletableFuture.completedStage(none());
    }
    var known = none().startOffset(state.startOffset());
    long finished = state.startOffset() + Math.max(0, state.deliveryCompleteCount());
    return call.version() < FIRST_VERSION_WITH_LAG
        ? CompletableFuture.completedStage(known)
        : ends.of(call.shard(), partition).thenApply(end -> known.lag(Math.max(0, end - finished)));
  }

  private static DescribeShareGroupOffsetsResponsePartition none() {
    return new DescribeShareGroupOffsetsResponsePartition().startOffset(UNKNOWN).lag(UNKNOWN);
  }
}
