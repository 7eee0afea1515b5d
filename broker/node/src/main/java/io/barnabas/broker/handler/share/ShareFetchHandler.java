package io.barnabas.broker.handler.share;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.handler.LeaderHints;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.handler.ListenerView;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.broker.share.ShareFetchExecution;
import io.barnabas.broker.share.SharePartitions.Target;
import io.barnabas.coordinator.share.delivery.AckRange;
import io.barnabas.coordinator.share.delivery.Demand;
import io.barnabas.coordinator.share.session.ShareSessions;
import io.barnabas.coordinator.share.session.ShareSessions.Partition;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.JobQueueTag;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Applies a member's acknowledgements and, once they are committed, acquires records for the
 * member.
 *
 * @param maxBytes the response size limit, which only the first batch may exceed
 */
public record ShareFetchHandler(
    HostedShares shares,
    ProtocolGate gate,
    Supplier<ClusterImage> image,
    ListenerNames listeners,
    int maxBytes)
    implements ApiHandler<ShareFetchRequest> {
  private static final byte BATCH_OPTIMIZED = 0;
  private static final byte RECORD_LIMIT = 1;

  @Override
  public void handle(Call<ShareFetchRequest> call) {
    ShareFetchRequest request = call.request();
    call.answer(
        ShareCall.ifValid(
                call,
                gate,
                shares.partitions(),
                request.groupId(),
                request.memberId(),
                it -> serve(it, request))
            .exceptionally(
                Failure.explained(
                    (code, why) -> new ShareFetchResponse().errorCode(code).errorMessage(why))));
  }

  private CompletionStage<ShareFetchResponse> serve(ShareCall share, ShareFetchRequest request) {
    Map<Partition, List<AckRange.Batch>> batches = batchesOf(request);
    List<Partition> named = List.copyOf(batches.keySet());
    batches.values().removeIf(List::isEmpty);
    check(request, !batches.isEmpty());
    ShareFetchResponseBuilder answer = new ShareFetchResponseBuilder(share);
    Supplier<CompletionStage<Void>> acknowledge =
        () ->
            share
                .acknowledge(batches, request.isRenewAck())
                .thenAccept(answer::addAcknowledgements);
    int epoch = request.shareSessionEpoch();
    CompletionStage<Void> served =
        epoch == ShareSessions.CLOSING_EPOCH
            ? shares
                .sessions()
                .acknowledge(share.call(), share.member(), epoch)
                .thenCompose(release -> acknowledge.get().thenRun(release))
            : shares
                .sessions()
                .fetch(share.call(), share.member(), epoch, named, forgottenIn(request))
                .thenCompose(
                    fetched ->
                        acknowledge
                            .get()
                            .thenCompose(_ -> share.prepare(fetched.all()))
                            .thenCompose(_ -> fetch(share, request, fetched, answer)));
    return served.thenApply(
        _ ->
            answer.response(
                new LeaderHints(
                    new ListenerView(
                        image.get(), listeners.listenerOf(share.call().connection())))));
  }

  private static void check(ShareFetchRequest request, boolean acknowledges) {
    if (request.isRenewAck()
        && (request.maxBytes() != 0
            || request.minBytes() != 0
            || request.maxRecords() != 0
            || request.maxWaitMs() != 0)) {
      throw invalidRequest("A ShareFetch that renews must not ask for records");
    }
    if (acknowledges && request.shareSessionEpoch() == ShareSessions.OPENING_EPOCH) {
      throw invalidRequest("A ShareFetch that opens a session must not contain acknowledgements");
    }
    if (request.shareAcquireMode() != BATCH_OPTIMIZED
        && request.shareAcquireMode() != RECORD_LIMIT) {
      throw invalidRequest("Unknown acquire mode " + request.shareAcquireMode());
    }
  }

  private CompletionStage<Void> fetch(
      ShareCall share,
      ShareFetchRequest request,
      ShareSessions.Fetched fetched,
      ShareFetchResponseBuilder answer) {
    List<Target> targets = new ArrayList<>();
    List<Target> added = new ArrayList<>();
    for (Partition partition : fetched.all()) {
      try {
        Target target = share.resolve(partition);
        targets.add(JobQueueTag.isIn(request) ? target.asJobQueue() : target);
        if (fetched.added().contains(partition)) {
          added.add(targets.getLast());
          answer.mention(partition);
        }
      } catch (RefusedException refusal) {
        answer.addFailure(partition, Failure.of(refusal));
      }
    }
    Call<?> call = share.call();
    var execution = new ShareFetchExecution(shares.partitions(), call, demandOf(share, request));
    long spentMs =
        TimeUnit.NANOSECONDS.toMillis(call.shard().clock().monotonicNs() - call.receivedNs());
    var result = execution.start(targets, added, request.minBytes(), request.maxWaitMs() - spentMs);
    call.onNextRequest(execution::stop);
    call.onConnectionClosed(
        () -> {
          execution.stop();
          Stages.runAfter(result, execution::giveBack);
        });
    return result.thenCompose(it -> answer.add(it, shares.partitions()));
  }

  private Demand demandOf(ShareCall share, ShareFetchRequest request) {
    return new Demand(
        share.member().memberId(),
        request.maxRecords(),
        request.shareAcquireMode() == RECORD_LIMIT,
        Math.min(maxBytes, request.maxBytes()),
        true,
        request.batchSize());
  }

  private static Map<Partition, List<AckRange.Batch>> batchesOf(ShareFetchRequest request) {
    Map<Partition, List<AckRange.Batch>> batches = new LinkedHashMap<>();
    for (var topic : request.topics()) {
      for (var partition : topic.partitions()) {
        partition.acknowledgementBatches().stream()
            .map(it -> new AckRange.Batch(it.firstOffset(), it.lastOffset(), it.acknowledgeTypes()))
            .forEach(
                batches.computeIfAbsent(
                        new Partition(topic.topicId(), partition.partitionIndex()),
                        _ -> new ArrayList<>())
                    ::add);
      }
    }
    return batches;
  }

  private static List<Partition> forgottenIn(ShareFetchRequest request) {
    return request.forgottenTopicsData().stream()
        .flatMap(
            topic ->
                topic.partitions().stream().map(index -> new Partition(topic.topicId(), index)))
        .toList();
  }
}
