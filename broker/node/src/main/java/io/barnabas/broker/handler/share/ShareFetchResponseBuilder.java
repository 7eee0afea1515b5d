package io.barnabas.broker.handler.share;

import io.barnabas.broker.handler.LeaderHints;
import io.barnabas.broker.handler.ListenerView;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.share.ShareFetchExecution;
import io.barnabas.broker.share.SharePartitions;
import io.barnabas.broker.share.SharePartitions.Target;
import io.barnabas.coordinator.share.delivery.Acquired;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse.PartitionData;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Builds a ShareFetch response. Partitions with nothing to report are omitted. */
final class ShareFetchResponseBuilder {
  private final ShareCall share;
  private final Map<Partition, PartitionData> results = new LinkedHashMap<>();
  private final Set<Partition> misdirected = new LinkedHashSet<>();

  ShareFetchResponseBuilder(ShareCall share) {
    this.share = share;
  }

  PartitionData mention(Partition partition) {
    return results.computeIfAbsent(
        partition,
        _ ->
            new PartitionData().partitionIndex(partition.index()).records(new Outbound(List.of())));
  }

  void addAcknowledgements(Map<Partition, Failure> outcomes) {
    outcomes.forEach(
        (partition, outcome) -> {
          mention(partition)
              .acknowledgeErrorCode(outcome.error().code())
              .acknowledgeErrorMessage(outcome.message());
          note(partition, outcome);
        });
  }

  void addFailure(Partition partition, Failure failure) {
    mention(partition).errorCode(failure.error().code()).errorMessage(failure.message());
    note(partition, failure);
  }

  private void note(Partition partition, Failure failure) {
    if (failure.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
      misdirected.add(partition);
    }
  }

  CompletionStage<Void> add(ShareFetchExecution.Result result, SharePartitions partitions) {
    result.acquired().forEach(this::addRanges);
    result
        .failures()
        .forEach(
            (target, failure) -> {
              share.call().metrics().onReadFailed(target.partition().topic());
              addFailure(partitionOf(target), failure);
            });
    return Stages.all(
        result.acquired().entrySet(),
        it ->
            partitions
                .toSend(share.call().shard(), it.getKey(), it.getValue().batches())
                .thenAccept(mention(partitionOf(it.getKey()))::records));
  }

  private void addRanges(Target target, Acquired acquired) {
    share.call().metrics().onRead(target.partition().topic(), acquired.batches().remaining());
    mention(partitionOf(target))
        .acquiredRecords(
            acquired.ranges().stream().map(ShareFetchResponseBuilder::recordsOf).toList());
  }

  private static Partition partitionOf(Target target) {
    return new Partition(target.key().topicId(), target.key().partition());
  }

  private static ShareFetchResponse.AcquiredRecords recordsOf(Acquired.Range range) {
    return new ShareFetchResponse.AcquiredRecords()
        .firstOffset(range.firstOffset())
        .lastOffset(range.lastOffset())
        .deliveryCount((short) Math.min(range.deliveryCount(), Short.MAX_VALUE));
  }

  ShareFetchResponse response(LeaderHints hints) {
    for (Partition partition : misdirected) {
      LeaderHints.Leader leader = hints.leaderOf(partition.topicId(), partition.index());
      mention(partition)
          .currentLeader(
              new ShareFetchResponse.LeaderIdAndEpoch()
                  .leaderId(leader.id())
                  .leaderEpoch(leader.epoch()));
    }
    return new ShareFetchResponse()
        .acquisitionLockTimeoutMs(share.lockDurationMs())
        .responses(
            ShareCall.byTopic(
                results,
                (id, partitions) ->
                    new ShareFetchResponse.ShareFetchableTopicResponse()
                        .topicId(id)
                        .partitions(partitions)))
        .nodeEndpoints(hints.nodes().map(ShareFetchResponseBuilder::endpointOf).toList());
  }

  private static ShareFetchResponse.NodeEndpoint endpointOf(ListenerView.Node node) {
    return new ShareFetchResponse.NodeEndpoint()
        .nodeId(node.broker().id())
        .host(node.endpoint().host())
        .port(node.endpoint().port())
        .rack(node.broker().rack());
  }
}
