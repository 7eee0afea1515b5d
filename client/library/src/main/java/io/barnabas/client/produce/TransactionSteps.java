package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Serializes a producer's transactional calls. A call keeps running if its caller is interrupted,
 * and an abort that overtook such a commit would drop some of its records. Confined to one shard.
 */
final class TransactionSteps {
  private final Sender sender;
  private CompletionStage<Void> last = CompletableFuture.completedStage(null);
  private boolean isCommitted;

  TransactionSteps(Sender sender) {
    this.sender = sender;
  }

  private CompletionStage<Void> inTurn(Supplier<CompletionStage<Void>> step) {
    last = last.exceptionally(ignored -> null).thenCompose(ignored -> step.get());
    return last;
  }

  CompletionStage<Void> begin() {
    return inTurn(
        () -> {
          isCommitted = false;
          return sender.begin();
        });
  }

  CompletionStage<Void> addOffsets(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    return inTurn(() -> sender.addOffsets(groupId, committer, offsets));
  }

  CompletionStage<Void> commit() {
    return inTurn(() -> sender.commit().thenRun(() -> isCommitted = true));
  }

  /**
   * @param seemsOpen whether the caller believes that the transaction is still open
   */
  CompletionStage<Void> abort(boolean seemsOpen) {
    return inTurn(
        () ->
            seemsOpen && isCommitted
                ? CompletableFuture.failedStage(
                    new ClientException(
                        ClientException.Kind.ILLEGAL_STATE,
                        "the transaction has been committed by a call that was interrupted"))
                : sender.abort());
  }
}
