package io.barnabas.broker.backup;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a cluster that has lost all its disks from starting empty beside its backup. It would serve
 * empty topics, and acknowledge records that no backup has. Home shard.
 */
record NewClusterCheck(CurrentImage current) {
  private static final Logger LOG = LoggerFactory.getLogger(NewClusterCheck.class);
  private static final long RETRY_MS = 1_000;

  /** How long the store may fail, as when it starts together with this node. */
  private static final long PATIENCE_MS = 30_000;

  /** Another broker of a new cluster may have begun the backup since this node's last image. */
  private static final long CATCH_UP_MS = 5_000;

  /** A cluster that has topics or a bucket makes no request, and so starts during an outage. */
  CompletionStage<Void> run() {
    return run(nowMs() + PATIENCE_MS, false);
  }

  private CompletionStage<Void> run(long deadlineMs, boolean hasWarned) {
    return !isNew()
        ? Stages.done()
        : ClusterRestore.hasBackup(current.store())
            .handle(
                outcome(
                    (hasBackup, failure) ->
                        failure != null
                            ? retry(deadlineMs, hasWarned, failure)
                            : Boolean.TRUE.equals(hasBackup) ? refuseIfNew() : Stages.done()))
            .thenCompose(it -> it);
  }

  private boolean isNew() {
    ClusterImage image = current.controller().image();
    return image.topics().size() == 0 && BucketClaim.of(image).ownerId().isEmpty();
  }

  private CompletionStage<Void> retry(long deadlineMs, boolean hasWarned, Throwable failure) {
    if (nowMs() >= deadlineMs) {
      throw new InvalidConfigException(
          "This node has no data, and the bucket can't be searched for a backup that barnabas restore should bring back: %s. Repair the store or remote.storage.url, or, only if this is a new cluster, start without remote.backup.enable"
              .formatted(failure.getMessage()),
          failure);
    }
    if (!hasWarned) {
      LOG.warn(
          "This node has no data, and waits up to {} s to see whether the bucket has a backup: {}",
          PATIENCE_MS / 1000,
          failure.getMessage());
    }
    return Stages.after(current.home(), RETRY_MS).thenCompose(_ -> run(deadlineMs, true));
  }

  private CompletionStage<Void> refuseIfNew() {
    long waitMs = current.controller() instanceof Controller ? 0 : CATCH_UP_MS;
    return Stages.settled(ImageWait.until(current.home(), waitMs, () -> !isNew()))
        .thenRun(
            () -> {
              if (isNew()) {
                throw new InvalidConfigException(
                    "This node's cluster has no data, but the bucket has a backup. Mount the missing disk, or bring the data back with bin/barnabas restore --config FILE --cluster-id NEW-ID, with --brokers for several nodes. To start a new cluster, give remote.storage.url an empty prefix");
              }
            });
  }

  private long nowMs() {
    return current.home().clock().monotonicNs() / 1_000_000;
  }
}
