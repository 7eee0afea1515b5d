package io.barnabas.backup;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a cluster that has lost all its disks from starting with no data while its backup
 * exists. Such a cluster would serve empty topics, and acknowledge records that are not backed up.
 * Confined to the home shard.
 */
record NewClusterCheck(CurrentImage current) {
  private static final Logger LOG = LoggerFactory.getLogger(NewClusterCheck.class);
  private static final long RETRY_MS = 1_000;

  /**
   * How long object store failures are retried. The store may be starting together with this node.
   */
  private static final long PATIENCE_MS = 30_000;

  /**
   * How long to wait for newer metadata, in case another broker of this new cluster has just
   * started the backup.
   */
  private static final long CATCH_UP_MS = 5_000;

  /**
   * Skips the check if the cluster has topics or has claimed a bucket, so that it can start during
   * an object store outage.
   */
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
          "This node has no data, and can't check whether the bucket has a backup for barnabas restore: %s. Fix the object store or remote.storage.url. Only if this is a new cluster, you can start without remote.backup.enable"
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
                    "This node's cluster has no data, but the bucket has a backup. Mount the missing disk, or bring the data back with bin/barnabas restore --config FILE --cluster-id NEW-ID, with --brokers for several nodes. To start a new cluster, give remote.storage.url an unused folder or prefix");
              }
            });
  }

  private long nowMs() {
    return current.home().clock().monotonicNs() / 1_000_000;
  }
}
