package io.barnabas.broker.handler.share;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.SharePartitions;
import io.barnabas.broker.share.SharePartitions.Target;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.coordinator.share.delivery.AckRange;
import io.barnabas.coordinator.share.session.ShareSessions;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The logic shared by ShareFetch and ShareAcknowledge: validating the member and applying its
 * acknowledgements.
 */
record ShareCall(Call<?> call, SharePartitions partitions, ShareSessions.Member member) {
  private static final int MAX_MEMBER_ID_LENGTH = 36;
  static final Failure NO_ERROR = new Failure(ErrorCode.NONE, null);

  /**
   * Runs the action if share groups are enabled, the client has Read on the group, and the member
   * id is valid.
   */
  static <T> CompletionStage<T> ifValid(
      Call<?> call,
      ProtocolGate gate,
      SharePartitions partitions,
      @Nullable String groupId,
      @Nullable String memberId,
      Function<ShareCall, CompletionStage<T>> action) {
    if (groupId == null) {
      return CompletableFuture.failedStage(invalidRequest("The group id is missing"));
    }
    return gate.ifAllowed(
        call,
        groupId,
        () -> {
          if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH) {
            throw invalidRequest(
                "A member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters");
          }
          return action.apply(
              new ShareCall(call, partitions, new ShareSessions.Member(groupId, memberId)));
        });
  }

  int lockDurationMs() {
    return partitions.lockDurationMs(call.shard(), member.groupId());
  }

  /** Completes when a session's partitions can be {@linkplain #resolve resolved}. */
  CompletionStage<?> prepare(Collection<Partition> all) {
    return call.rights()
        .prepareTopics(() -> all.stream().map(it -> call.rights().topicName(it.topicId())));
  }

  /**
   * Looks up a partition.
   *
   * @throws RefusedException if the partition does not exist or the client may not read it
   */
  Target resolve(Partition partition) {
    if (!call.rights().allowTopic(null, partition.topicId())) {
      throw Rights.refusal(ResourceType.TOPIC);
    }
    return partitions.resolve(member.groupId(), partition);
  }

  /** Completes with each partition's outcome once all successful acknowledgements are committed. */
  CompletionStage<Map<Partition, Failure>> acknowledge(
      Map<Partition, List<AckRange.Batch>> batches, boolean mayRenew) {
    Map<Partition, Failure> outcomes = new LinkedHashMap<>();
    batches.keySet().forEach(partition -> outcomes.put(partition, NO_ERROR));
    return Stages.all(
            batches.entrySet(),
            own ->
                CompletableFuture.completedFuture(own.getKey())
                    .thenApply(this::resolve)
                    .thenCompose(
                        target -> acknowledge(target, AckRange.of(own.getValue(), mayRenew)))
                    .thenApply(_ -> NO_ERROR)
                    .exceptionally(Failure.told(why -> why))
                    .thenAccept(outcome -> outcomes.put(own.getKey(), outcome)))
        .thenApply(_ -> outcomes);
  }

  private CompletionStage<Void> acknowledge(Target target, List<AckRange> ranges) {
    return partitions.acknowledge(call.shard(), target, member.memberId(), ranges);
  }

  /** Groups a response's partitions by their topics. */
  static <P, T> List<T> byTopic(Map<Partition, P> results, BiFunction<Uuid, List<P>, T> topic) {
    Map<Uuid, List<P>> topics = new LinkedHashMap<>();
    results.forEach(
        (partition, result) ->
            topics.computeIfAbsent(partition.topicId(), _ -> new ArrayList<>()).add(result));
    return topics.entrySet().stream().map(it -> topic.apply(it.getKey(), it.getValue())).toList();
  }
}
