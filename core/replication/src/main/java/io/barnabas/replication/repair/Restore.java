package io.barnabas.replication.repair;

import io.barnabas.environment.task.Stages;
import io.barnabas.log.StartPoint;
import io.barnabas.replication.remote.LogDownload;
import io.barnabas.replication.remote.RemoteShard;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Fills the folder of a restored replica from the bucket, before its log opens. One shard. */
final class Restore {
  private final ReplicaLifecycle life;
  private final Evidence evidence;
  private final ReplicaLifecycle.Host host;

  /** Until the log is open, which takes too long for requests to wait. */
  private @Nullable LogDownload download;

  Restore(ReplicaLifecycle life, Evidence evidence, ReplicaLifecycle.Host host) {
    this.life = life;
    this.evidence = evidence;
    this.host = host;
  }

  CompletionStage<?> downloadIfDue() {
    RemoteShard remote = host.remote();
    if (remote == null || !LogDownload.isDue(remote, life.identity())) {
      return Stages.done();
    }
    download = new LogDownload(remote, life.identity(), life.terms().logConfig(), host::roomBytes);
    CompletionStage<Optional<StartPoint>> downloaded = download.run();
    life.askWaiting();
    return downloaded.thenAccept(start -> start.ifPresent(this::onDownloaded));
  }

  private void onDownloaded(StartPoint start) {
    life.store(start, 0);
    if (!evidence.doubt().isLikely()) {
      evidence.clearDoubt(); // that its folder was missing is explained now
    }
    host.onLogStartOffset();
  }

  boolean isUnderWay() {
    return download != null;
  }

  /** The log is open, or no longer wanted. */
  void end() {
    if (download != null) {
      download.cancel();
      download = null;
    }
  }
}
