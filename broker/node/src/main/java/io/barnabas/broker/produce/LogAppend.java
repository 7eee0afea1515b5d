package io.barnabas.broker.produce;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.log.AppendResult;
import io.barnabas.log.Verification;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The last step of producing a batch: appending it to the leader's log. */
interface LogAppend {
  LogAppend DIRECT =
      (leader, batches, acks, verification) ->
          verification == null
              ? leader.append(batches, acks)
              : leader.appendVerified(batches, acks, verification);

  /** The verification is null if the transaction coordinator was not asked. */
  CompletionStage<AppendResult> to(
      PartitionLeader leader,
      ByteBuffer batches,
      Acknowledgement acks,
      @Nullable Verification verification);

  /**
   * Runs an append, including its sequence number checks, after any earlier batches that are
   * waiting.
   */
  default CompletionStage<AppendResult> inTurn(
      PartitionLeader leader, ByteBuffer batches, PartitionQuestion<AppendResult> append) {
    return append.ask(leader);
  }
}
