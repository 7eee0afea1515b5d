package io.barnabas.replication.remote;

import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogConfig;
import io.barnabas.log.retention.LogRetention;
import java.util.concurrent.CompletionStage;

/** Applies a topic's retention to one replica, except as far as a restore has suspended it. */
public final class EffectiveRetention {
  private final TieredLog log;

  /** Whether a disk that was about to fill has ended the suspension. */
  private boolean hasResumed;

  EffectiveRetention(TieredLog log) {
    this.log = log;
  }

  /** A suspended limit is -1. */
  LogConfig.Retention limits() {
    LogConfig.Retention all = configured();
    RemoteTerms.Suspension restored = log.terms().restored();
    boolean isSuspended =
        !hasResumed
            && log.remote().shard().clock().wallMs() < restored.untilMs()
            && Math.max(log.local().sizeBytes(), log.isTiered() ? log.summary().sizeBytes() : 0)
                <= restored.maxBytes();
    return isSuspended
        ? new LogConfig.Retention(
            restored.ofAge() ? -1 : all.ms(), restored.ofSize() ? -1 : all.bytes(), all.compact())
        : all;
  }

  private LogConfig.Retention configured() {
    return log.local().config().retention();
  }

  /** Within the topic's retention, only a tiered log's {@link RemoteTask} deletes segments. */
  CompletionStage<Void> deleteOldSegments() {
    LogConfig.Retention limits = limits();
    if ((limits.ms() < 0 && limits.bytes() < 0 && !limits.equals(configured()))
        || (log.isTiered() && !log.remote().isStarted())) {
      return Stages.done();
    }
    return log.isTiered() ? delete() : log.afterCut().thenCompose(_ -> delete());
  }

  private CompletionStage<Void> delete() {
    if (log.isTiered()) {
      return RemoteRetention.startByLocalPart(log).thenCompose(log::deleteRecordsBefore);
    }
    LogConfig.Retention limits = limits();
    String reason = LogRetention.reason(log.local().config());
    return limits.equals(configured())
        ? log.local().deleteOldSegments()
        : log.tier()
            .endOfExpired(limits.ms(), limits.bytes())
            .thenCompose(
                end -> end == 0 ? Stages.done() : log.tier().deleteSegmentsBelow(end, reason));
  }

  /** Whether a suspension takes disk space. It takes none in a tiered log whose uploads work. */
  public boolean holdsDiskSpace() {
    return !limits().equals(configured()) && !(log.terms().offloads() && log.trouble().isEmpty());
  }

  /**
   * Ends the suspension if that frees disk space, and frees it at once. Completes with whether it
   * has.
   */
  public CompletionStage<Boolean> resumeForRoom() {
    long before = log.local().logStartOffset();
    hasResumed = true;
    return Stages.settled(log.tier().withoutDeleteDelay(this::delete))
        .thenApply(
            _ -> {
              hasResumed = log.local().logStartOffset() > before;
              return hasResumed;
            });
  }
}
