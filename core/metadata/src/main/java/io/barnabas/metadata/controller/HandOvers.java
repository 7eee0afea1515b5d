package io.barnabas.metadata.controller;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.election.PartitionId;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ElectLeadersResponse.PartitionResult;
import io.barnabas.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finishes one ElectLeaders request: asks the living leaders to hand over, and waits for them. An
 * election by the controller would lose the records of {@code acks=1} that followers still lack.
 */
final class HandOvers {
  /** The result of an election for as long as the leader has not handed over. */
  static final String PENDING =
      "The leader has not handed over: it is unreachable, or the preferred replica lacks records"
          + " that it has acknowledged. Try again later.";

  /** Outlasts the session of a silent leader, whose fencing elects the preferred replica. */
  private static final long MAX_WAIT_MS = 15_000;

  private static final long CHECK_MS = 50;

  private final Shard shard;
  private final Controller controller;
  private final List<Pending> pending = new ArrayList<>();

  private record Pending(String topic, PartitionResult result) {}

  private HandOvers(Shard shard, Controller controller) {
    this.shard = shard;
    this.controller = controller;
  }

  /** With a timeout of 0, each leader is asked once, and nobody waits. */
  static CompletionStage<ElectLeadersResponse> elect(
      Shard shard, Controller controller, Command.ElectLeaders command) {
    long waitMs = Math.clamp(command.request().timeoutMs(), 0, MAX_WAIT_MS);
    return controller
        .submitUnreviewed(command)
        .thenCompose(it -> new HandOvers(shard, controller).await(it, waitMs).thenApply(_ -> it));
  }

  private CompletionStage<Void> await(ElectLeadersResponse response, long waitMs) {
    for (ReplicaElectionResult topic : response.replicaElectionResults()) {
      topic.partitionResult().stream()
          .filter(it -> PENDING.equals(it.errorMessage()))
          .forEach(it -> pending.add(new Pending(topic.topic(), it)));
    }
    long untilNs = shard.clock().monotonicNs() + MILLISECONDS.toNanos(waitMs);
    return pending.isEmpty() ? Stages.done() : Stages.repeat(shard, () -> check(untilNs));
  }

  private CompletionStage<Boolean> check(long untilNs) {
    if (!controller.isLeading()) {
      return CompletableFuture.failedStage(new NotLeaderException(-1, -1));
    }
    pending.removeIf(this::settleOrAsk);
    return pending.isEmpty() || shard.clock().monotonicNs() - untilNs >= 0
        ? CompletableFuture.completedStage(false)
        : Stages.after(shard, CHECK_MS).thenApply(_ -> true);
  }

  /** Returns whether the result is final. */
  private boolean settleOrAsk(Pending election) {
    int number = election.result().partitionId();
    TopicImage topic = controller.image().topics().find(election.topic());
    PartitionImage partition = topic == null ? null : topic.partition(number);
    if (topic == null || partition == null) {
      election.result().errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()).errorMessage(null);
      return true;
    }
    if (partition.leader() == partition.replicas().getFirst()) {
      election.result().errorCode(ErrorCode.NONE.code()).errorMessage(null);
      return true;
    }
    controller.reports().askForHandOver(partition.leader(), new PartitionId(topic.id(), number));
    return false;
  }
}
