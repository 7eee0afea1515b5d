package io.barnabas.remotelog;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogConfig;
import io.barnabas.log.retention.LogRetention;
import java.util.concurrent.CompletionStage;

/** Applies a topic's retention to one replica, except for limits that a restore has suspended. */
public final class EffectiveRetention {
  /** A restore suspends retention for at least this long. */
  private static final long MIN_HOLD_MS = 86_400_000;

  private final TieredLog log;

  /** Whether the suspension was ended early because the disk was almost full. */
  private boolean hasResumed;

  EffectiveRetention(TieredLog log) {
    this.log = log;
  }

  /** The retention limits in effect. A suspended limit is -1. */
  LogConfig.Retention limits() {
    LogConfig.Retention all = configured();
    RemoteTerms.Suspension restored = log.terms().restored();
    boolean isSuspended =
        !hasResumed
            && log.remote().shard().clock().nowForAge(Math.max(all.ms(), MIN_HOLD_MS))
                < restored.untilMs()
            && Math.max(log.local().sizeBytes(), log.isTiered() ? log.summary().sizeBytes() : 0)
                <= restored.maxBytes();
    return isSuspended
        ? new LogConfig.Retention(
            restored.ofAge() ? -1 : all.ms(), restored.ofSize() ? -1 : all.bytes(), all.compact())
        : all;
  }

  /** The local retention. A limit that equals that of the whole log is suspended with it. */
  RemoteTerms.Limits localLimits() {
    RemoteTerms.Limits local = log.terms().localRetention();
    return new RemoteTerms.Limits(
        local.ms() == configured().ms() ? limits().ms() : local.ms(),
        local.bytes() == configured().bytes() ? limits().bytes() : local.bytes());
  }

  private LogConfig.Retention configured() {
    return log.local().config().retention();
  }

  /** Applies the topic's retention. A tiered log's {@link RemoteTask} applies local retention. */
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

  /** Whether suspended retention uses disk space. It does not if tiering uploads are working. */
  public boolean holdsDiskSpace() {
    return !limits().equals(configured()) && !(log.terms().offloads() && log.trouble().isEmpty());
  }

  /**
   * Ends the suspension if that frees disk space, and deletes the expired segments at once.
   * Completes with whether any were deleted.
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
