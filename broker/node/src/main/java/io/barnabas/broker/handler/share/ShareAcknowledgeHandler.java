package io.barnabas.broker.handler.share;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.handler.LeaderHints;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.handler.ListenerView;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.coordinator.share.delivery.AckRange;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareAcknowledgeResponse;
import io.barnabas.protocol.message.ShareAcknowledgeResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Applies a member's acknowledgements, and responds when they are committed. */
public record ShareAcknowledgeHandler(
    HostedShares shares, ProtocolGate gate, Supplier<ClusterImage> image, ListenerNames listeners)
    implements ApiHandler<ShareAcknowledgeRequest> {

  @Override
  public void handle(Call<ShareAcknowledgeRequest> call) {
    ShareAcknowledgeRequest request = call.request();
    call.answer(
        ShareCall.ifValid(
                call,
                gate,
                shares.partitions(),
                request.groupId(),
                request.memberId(),
                it -> acknowledge(it, request))
            .exceptionally(
                Failure.explained(
                    (code, why) ->
                        new ShareAcknowledgeResponse().errorCode(code).errorMessage(why))));
  }

  private CompletionStage<ShareAcknowledgeResponse> acknowledge(
      ShareCall share, ShareAcknowledgeRequest request) {
    return shares
        .sessions()
        .acknowledge(share.call(), share.member(), request.shareSessionEpoch())
        .thenCompose(
            release -> {
              var outcomes = share.acknowledge(batchesOf(request), request.isRenewAck());
              return outcomes.whenComplete((_, _) -> release.run());
            })
        .thenApply(outcomes -> response(share, outcomes));
  }

  private static Map<Partition, List<AckRange.Batch>> batchesOf(ShareAcknowledgeRequest request) {
    Map<Partition, List<AckRange.Batch>> batches = new LinkedHashMap<>();
    for (var topic : request.topics()) {
      for (var partition : topic.partitions()) {
        List<AckRange.Batch> own =
            batches.computeIfAbsent(
                new Partition(topic.topicId(), partition.partitionIndex()), _ -> new ArrayList<>());
        for (var batch : partition.acknowledgementBatches()) {
          own.add(
              new AckRange.Batch(
                  batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
        }
      }
    }
    return batches;
  }

  private ShareAcknowledgeResponse response(ShareCall share, Map<Partition, Failure> outcomes) {
    var hints =
        new LeaderHints(
            new ListenerView(image.get(), listeners.listenerOf(share.call().connection())));
    Map<Partition, PartitionData> results = new LinkedHashMap<>();
    outcomes.forEach(
        (partition, outcome) -> results.put(partition, resultOf(partition, outcome, hints)));
    return new ShareAcknowledgeResponse()
        .acquisitionLockTimeoutMs(share.lockDurationMs())
        .responses(
            ShareCall.byTopic(
                results,
                (id, partitions) ->
                    new ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse()
                        .topicId(id)
                        .partitions(partitions)))
        .nodeEndpoints(hints.nodes().map(ShareAcknowledgeHandler::endpointOf).toList());
  }

  private static PartitionData resultOf(Partition partition, Failure outcome, LeaderHints hints) {
    PartitionData result =
        new PartitionData()
            .partitionIndex(partition.index())
            .errorCode(outcome.error().code())
            .errorMessage(outcome.message());
    if (outcome.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
      LeaderHints.Leader leader = hints.leaderOf(partition.topicId(), partition.index());
      result.currentLeader(
          new ShareAcknowledgeResponse.LeaderIdAndEpoch()
              .leaderId(leader.id())
              .leaderEpoch(leader.epoch()));
    }
    return result;
  }

  private static ShareAcknowledgeResponse.NodeEndpoint endpointOf(ListenerView.Node node) {
    return new ShareAcknowledgeResponse.NodeEndpoint()
        .nodeId(node.broker().id())
        .host(node.endpoint().host())
        .port(node.endpoint().port())
        .rack(node.broker().rack());
  }
}
