package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.Stages;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.WholeLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Finds offsets by time, and where logs begin and end. */
public final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequest> {
  private static final int CONSUMER = -1;
  private static final byte READ_COMMITTED = 1;
  private static final short FIRST_VERSION_WITH_EPOCH = 4;
  private static final short FIRST_VERSION_OF_NOT_AVAILABLE = 5;

  private final TopicLeaders leaders;

  public ListOffsetsHandler(TopicLeaders leaders) {
    this.leaders = leaders;
  }

  @Override
  public void handle(Call<ListOffsetsRequest> call) {
    call.answer(
        Stages.gather(call.request().topics(), topic -> topicAnswer(call, topic))
            .thenApply(topics -> new ListOffsetsResponse().topics(topics)));
  }

  /** A partition that is asked for twice is refused, once. */
  private CompletionStage<ListOffsetsTopicResponse> topicAnswer(
      Call<ListOffsetsRequest> call, ListOffsetsTopic topic) {
    Map<Integer, List<ListOffsetsPartition>> byIndex =
        topic.partitions().stream()
            .collect(
                Collectors.groupingBy(
                    ListOffsetsPartition::partitionIndex, LinkedHashMap::new, Collectors.toList()));
    return Stages.gather(
            byIndex.values(),
            asked ->
                asked.size() == 1
                    ? partitionAnswer(call, topic.name(), asked.getFirst())
                    : repeated(asked.getFirst()))
        .thenApply(
            partitions -> new ListOffsetsTopicResponse().name(topic.name()).partitions(partitions));
  }

  private CompletionStage<ListOffsetsPartitionResponse> partitionAnswer(
      Call<ListOffsetsRequest> call, String topic, ListOffsetsPartition asked) {
    return offsets(call, topic, asked)
        .thenApply(found -> found(call.version(), found))
        .exceptionally(Failure.coded(code -> new ListOffsetsPartitionResponse().errorCode(code)))
        .thenApply(answer -> answer.partitionIndex(asked.partitionIndex()));
  }

  private static CompletionStage<ListOffsetsPartitionResponse> repeated(
      ListOffsetsPartition asked) {
    return CompletableFuture.completedStage(
        new ListOffsetsPartitionResponse()
            .partitionIndex(asked.partitionIndex())
            .errorCode(ErrorCode.INVALID_REQUEST.code()));
  }

  private CompletionStage<List<TimestampedOffset>> offsets(
      Call<ListOffsetsRequest> call, String topic, ListOffsetsPartition asked) {
    WantedOffset.End end = endFor(call.request());
    WantedOffset wanted = WantedOffset.of(asked.timestamp(), end);
    if (call.version() < wanted.firstVersion()) {
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.UNSUPPORTED_VERSION, "no such timestamp: " + asked.timestamp()));
    }
    PartitionQuestion<List<TimestampedOffset>> question =
        leader ->
            leader
                .inEpoch(asked.currentLeaderEpoch())
                .thenCompose(current -> requireKnown(current, wanted, end, call.version()))
                .thenCompose(current -> requireLeading(current, wanted))
                .thenCompose(
                    current ->
                        call.version() == 0
                            ? oldStyle(wanted, current.whole(), asked.maxNumOffsets())
                            : find(wanted, current).thenApply(List::of));
    TopicPartition partition = new TopicPartition(topic, asked.partitionIndex());
    return call.rights()
        .ifAllowed(
            TOPIC,
            topic,
            () ->
                wanted instanceof WantedOffset.AtTime || wanted instanceof WantedOffset.MaxTimestamp
                    ? leaders.askDisk(call.shard(), partition, call.request().timeoutMs(), question)
                    : leaders.ask(call.shard(), partition, question));
  }

  private static WantedOffset.End endFor(ListOffsetsRequest request) {
    if (request.replicaId() != CONSUMER) {
      return WantedOffset.End.LOG_END;
    }
    return request.isolationLevel() == READ_COMMITTED
        ? WantedOffset.End.LAST_STABLE
        : WantedOffset.End.HIGH_WATERMARK;
  }

  /** The end has the leader's epoch, also before that has a record. */
  private static CompletionStage<TimestampedOffset> find(
      WantedOffset wanted, PartitionLeader leader) {
    return wanted
        .findIn(leader.whole())
        .thenApply(
            found ->
                wanted instanceof WantedOffset.Latest
                        || found.offset() == leader.log().logEndOffset()
                    ? new TimestampedOffset(
                        found.timestampMs(), found.offset(), leader.leaderEpoch())
                    : found);
  }

  /**
   * A leader that has just been elected knows only the start for sure, and one that waits for its
   * first segment only the end.
   */
  private static CompletionStage<PartitionLeader> requireKnown(
      PartitionLeader leader, WantedOffset wanted, WantedOffset.End end, short version) {
    boolean isLocalStart = wanted == WantedOffset.Tiered.EARLIEST_LOCAL;
    boolean isStartKnown =
        wanted instanceof WantedOffset.Latest
            || (!leader.awaitsLostStart() && (isLocalStart || leader.whole().knowsStart()));
    boolean isEndKnown =
        end == WantedOffset.End.LOG_END
            || isLocalStart
            || wanted instanceof WantedOffset.Earliest
            || leader.knowsHighWatermark();
    if (isStartKnown && isEndKnown) {
      return CompletableFuture.completedStage(leader);
    }
    return CompletableFuture.failedStage(
        new RefusedException(
            version < FIRST_VERSION_OF_NOT_AVAILABLE
                ? ErrorCode.LEADER_NOT_AVAILABLE
                : ErrorCode.OFFSET_NOT_AVAILABLE,
            "the leader has yet to learn where its log begins or ends"));
  }

  /** A deposed leader would report an old end, or miss the record of a time. */
  private static CompletionStage<PartitionLeader> requireLeading(
      PartitionLeader leader, WantedOffset wanted) {
    return wanted instanceof WantedOffset.Earliest || wanted instanceof WantedOffset.Tiered
        ? CompletableFuture.completedStage(leader)
        : leader.confirmLeadership().thenApply(_ -> leader);
  }

  /**
   * Version 0 has a list of offsets from which to read on, newest first: here the one that fits
   * best, which is the end where no record is as new, and the start.
   */
  private static CompletionStage<List<TimestampedOffset>> oldStyle(
      WantedOffset wanted, WholeLog log, int maxOffsets) {
    return wanted
        .findIn(log)
        .thenApply(
            found -> {
              boolean isNothing = found.equals(WantedOffset.NOTHING);
              TimestampedOffset newest = isNothing ? log.local().latestOffset() : found;
              TimestampedOffset oldest = log.at(log.startOffset());
              List<TimestampedOffset> all =
                  newest.offset() == oldest.offset() ? List.of(newest) : List.of(newest, oldest);
              return all.subList(0, Math.clamp(maxOffsets, 0, all.size()));
            });
  }

  private static ListOffsetsPartitionResponse found(short version, List<TimestampedOffset> found) {
    if (version == 0) {
      return new ListOffsetsPartitionResponse()
          .oldStyleOffsets(found.stream().map(TimestampedOffset::offset).toList());
    }
    TimestampedOffset only = found.getFirst();
    return new ListOffsetsPartitionResponse()
        .timestamp(only.timestampMs())
        .offset(only.offset())
        .leaderEpoch(version < FIRST_VERSION_WITH_EPOCH ? -1 : only.leaderEpoch());
  }
}
