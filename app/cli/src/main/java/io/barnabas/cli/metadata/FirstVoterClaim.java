package io.barnabas.cli.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Ensures that only one node of a restored cluster bootstraps the dynamic quorum. Two nodes would
 * each lead a separate quorum.
 */
record FirstVoterClaim(ObjectStore store, String restoreId) {
  private static final String FOLDER = "first-voter/";
  private static final int MAX_BYTES = 64;

  /**
   * Claims the role of first voter if {@code wantsIt}, and completes with whether any node holds
   * the claim. Fails if the stored claim contradicts {@code wantsIt}.
   */
  CompletionStage<Boolean> settle(String voter, boolean wantsIt) {
    String key = FOLDER + restoreId;
    CompletionStage<?> claimed =
        wantsIt ? store.putIfAbsent(key, StandardCharsets.UTF_8.encode(voter)) : Stages.done();
    return claimed.thenCompose(
        _ ->
            ObjectStoreException.ifLost(
                store.get(key, MAX_BYTES).thenApply(it -> agrees(it, voter, wantsIt)),
                failure ->
                    wantsIt
                        ? CompletableFuture.failedStage(failure)
                        : CompletableFuture.completedStage(false)));
  }

  private static boolean agrees(ByteBuffer claim, String voter, boolean wantsIt) {
    String first = StandardCharsets.UTF_8.decode(claim).toString();
    if (first.equals(voter) != wantsIt) {
      throw new ClientException(
          "node %s is the first voter of this restore, so --standalone is for that node, and only while it has directory id %s. To choose another node, empty the directories of all nodes and use a new cluster id"
              .formatted((Object[]) first.split(" ", 2)));
    }
    return true;
  }
}
