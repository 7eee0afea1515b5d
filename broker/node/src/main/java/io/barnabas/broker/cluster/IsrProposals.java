package io.barnabas.broker.cluster;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.BrokerState;
import io.barnabas.protocol.message.AlterPartitionRequest.PartitionData;
import io.barnabas.protocol.message.AlterPartitionRequest.TopicData;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.InSyncChanges.Decision;
import io.barnabas.replication.InSyncChanges.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Sends the leaders' ISR changes to the controller, one AlterPartition request at a time. Each
 * commit makes every broker fetch the metadata, so changes that wait share the next request.
 * Confined to the home shard.
 */
public final class IsrProposals {
  /** Keeps a request's records far below the limit of one metadata batch. */
  private static final int MAX_PARTITIONS = 1_000;

  private final Shard home;
  private final int nodeId;
  private final Heartbeats heartbeats;
  private final ControllerClient controller;
  private final LongAdder failures = new LongAdder();
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private boolean isSending;

  private record Waiting(Proposal proposal, CompletableFuture<Decision> decision) {}

  private record Key(Uuid topicId, int partition) {}

  public IsrProposals(Shard home, int nodeId, Heartbeats heartbeats, ControllerClient controller) {
    this.home = home;
    this.nodeId = nodeId;
    this.heartbeats = heartbeats;
    this.controller = controller;
  }

  /** Completes on the asker's shard, which may be any. */
  CompletionStage<Decision> submit(Shard asker, Proposal proposal) {
    return Stages.askLater(asker, home, () -> add(proposal))
        .whenComplete(
            (_, failure) -> failures.add(failure == null || proposal.reason() != null ? 0 : 1));
  }

  /** The number of failed proposals, not counting early verdicts, which Kafka lacks. Any thread. */
  public long failures() {
    return failures.sum();
  }

  private CompletionStage<Decision> add(Proposal proposal) {
    Waiting added = new Waiting(proposal, new CompletableFuture<>());
    waiting.add(added);
    sendNext();
    return added.decision();
  }

  private void sendNext() {
    if (isSending || waiting.isEmpty()) {
      return;
    }
    isSending = true;
    Map<Key, Waiting> sent = new LinkedHashMap<>();
    // A partition may appear only once in a request.
    while (!waiting.isEmpty()
        && sent.size() < MAX_PARTITIONS
        && sent.putIfAbsent(keyOf(waiting.element()), waiting.element()) == null) {
      waiting.remove();
    }
    Stages.whenDone(
        Stages.attempt(
                () -> controller.submit(home, new Command.AlterPartition(request(sent.values()))))
            .thenAccept(response -> complete(sent, response)),
        (_, failure) -> {
          isSending = false;
          Throwable rest =
              failure == null ? refusal(ErrorCode.UNKNOWN_SERVER_ERROR.code()) : failure;
          sent.values().forEach(it -> it.decision().completeExceptionally(rest));
          sendNext();
        });
  }

  private static Key keyOf(Waiting it) {
    return new Key(it.proposal().topicId(), it.proposal().partition());
  }

  private AlterPartitionRequest request(Collection<Waiting> sent) {
    Map<Uuid, TopicData> topics = new LinkedHashMap<>();
    for (Waiting it : sent) {
      topics
          .computeIfAbsent(
              it.proposal().topicId(),
              id -> new TopicData().topicId(id).partitions(new ArrayList<>()))
          .partitions()
          .add(toWire(it.proposal()));
    }
    return new AlterPartitionRequest()
        .brokerId(nodeId)
        .brokerEpoch(heartbeats.epoch())
        .topics(List.copyOf(topics.values()));
  }

  private static PartitionData toWire(Proposal proposal) {
    return new PartitionData()
        .partitionIndex(proposal.partition())
        .leaderEpoch(proposal.leaderEpoch())
        .partitionEpoch(proposal.partitionEpoch())
        .unknownTaggedFields(
            Stream.ofNullable(proposal.reason()).map(IsrChangeReason::field).toList())
        .newIsrWithEpochs(
            proposal.isr().stream()
                .map(it -> new BrokerState().brokerId(it.brokerId()).brokerEpoch(it.brokerEpoch()))
                .toList());
  }

  /** Removes what the response has decided. */
  private static void complete(Map<Key, Waiting> sent, AlterPartitionResponse response) {
    if (response.errorCode() != ErrorCode.NONE.code()) {
      throw refusal(response.errorCode());
    }
    for (var topic : response.topics()) {
      for (var result : topic.partitions()) {
        Waiting it = sent.remove(new Key(topic.topicId(), result.partitionIndex()));
        if (it != null && result.errorCode() == ErrorCode.NONE.code()) {
          it.decision()
              .complete(new Decision(result.leaderEpoch(), result.partitionEpoch(), result.isr()));
        } else if (it != null) {
          it.decision().completeExceptionally(refusal(result.errorCode()));
        }
      }
    }
  }

  private static RefusedException refusal(short errorCode) {
    ErrorCode error = ErrorCode.forCode(errorCode);
    return new RefusedException(
        error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error,
        "the controller rejected the ISR change: " + error);
  }
}
