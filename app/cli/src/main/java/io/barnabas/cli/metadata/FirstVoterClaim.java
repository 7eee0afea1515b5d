package io.barnabas.cli.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Lets one node of a restored cluster begin its dynamic quorum. Two would each lead their own. */
record FirstVoterClaim(ObjectStore store, String restoreId) {
  private static final String FOLDER = "first-voter/";
  private static final int MAX_BYTES = 64;

  /** Completes with whether any node is the first voter; fails if another one is, as this wants. */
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
          "node %s is the first voter of this restore, so --standalone is for that node, and only while it has directory id %s. To choose anew, empty the directories of all nodes, and take a new cluster id"
              .formatted((Object[]) first.split(" ", 2)));
    }
    return true;
  }
}
