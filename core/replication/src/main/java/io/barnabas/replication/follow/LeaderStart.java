package io.barnabas.replication.follow;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.replication.LogBound;
import io.barnabas.replication.PartitionFollower;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Asks a leader where its log begins, for a follower whose next offset the leader does not have any
 * more.
 */
record LeaderStart(
    Function<ListOffsetsRequest, CompletionStage<ListOffsetsResponse>> leader,
    int self,
    boolean isTiered) {

  /** Has the follower begin there; completes when it has, or when it is to try again later. */
  CompletionStage<Void> find(PartitionFollower follower) {
    LogBound start = isTiered ? LogBound.EARLIEST_LOCAL : LogBound.EARLIEST;
    ListOffsetsRequest request =
        start
            .request(List.of(follower.log().topicPartition()), _ -> follower.leaderEpoch())
            .replicaId(self);
    return leader
        .apply(request)
        .thenApply(answer -> answer.topics().getFirst().partitions().getFirst())
        .handle(outcome((answer, _) -> answer))
        .thenCompose(answer -> begin(follower, answer));
  }

  private CompletionStage<Void> begin(
      PartitionFollower follower, ListOffsetsPartitionResponse answer) {
    if (answer == null || answer.errorCode() != ErrorCode.NONE.code()) {
      follower.onRefused(ErrorCode.OFFSET_OUT_OF_RANGE);
    } else if (isTiered) {
      follower.beginFromRemote(answer.offset());
    } else {
      return follower.beginAt(answer.offset());
    }
    return Stages.done();
  }
}
