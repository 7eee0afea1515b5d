package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tells a leader's followers where they may start their logs. For a new follower it first has the
 * log uploaded up to the last stable offset, so that only the newest records are left to copy.
 * Confined to the partition's shard.
 */
public final class SeedSource {
  private static final long SECOND_NS = 1_000_000_000;

  /**
   * Followers stop waiting if a broker uploads or verifies less in one period: copying is faster
   * then.
   */
  static final long MIN_PERIOD_BYTES = 100_000_000;

  static final long PERIOD_NS = 10 * SECOND_NS;
  private static final long MAX_WAIT_NS = 600 * SECOND_NS;

  /** After a longer pass, the records that were written meanwhile get another pass. */
  private static final long SHORT_PASS_NS = 3 * SECOND_NS;

  private static final int MAX_PASSES = 3;

  private final TieredLog log;
  private final CatalogWriter writer;
  private @Nullable TailUpload tail;

  SeedSource(TieredLog log, CatalogWriter writer) {
    this.log = log;
    this.writer = writer;
  }

  /** The offset up to which a follower waits for uploads; 0 if no follower waits. */
  long tailEnd() {
    return tail == null || tail.isAbandoned() ? 0 : tail.endOffset;
  }

  public CompletionStage<ReplicaSeedResponse> serve(ReplicaSeedRequest request) {
    if (!log.isTiered() || log.owner().mayHaveLostStart()) {
      return refuse("the leader's log is not tiered, or lacks its first segment");
    }
    return request.uploadsTail() ? afterTail() : atLocalStart(request.readsBucket());
  }

  /** Needs no object store: the catalog comes from the checkpoint. */
  private CompletionStage<ReplicaSeedResponse> atLocalStart(boolean readsBucket) {
    if (!log.isRemote(log.startOffset()) || !log.knowsStart() || log.hasUnlistedRange()) {
      return refuse("the leader has no catalog of its remote records");
    }
    // A follower that alone can't use the bucket must not get in sync: it would lead without it.
    if (!readsBucket && log.task().flatMap(RemoteTask::trouble).isEmpty()) {
      return refuse("the bucket works for the leader");
    }
    long offset = log.local().logStartOffset();
    return log.tier()
        .producersAt(offset)
        .thenCompose(
            producers ->
                // A deletion of that segment may have removed its producer snapshot too.
                offset == log.local().logStartOffset()
                    ? withCatalog().thenApply(it -> it.producers(producers))
                    : pending());
  }

  private CompletionStage<ReplicaSeedResponse> afterTail() {
    Optional<String> trouble = log.task().flatMap(RemoteTask::trouble);
    if (trouble.isPresent() || !log.terms().offloads()) {
      tail = null;
      return refuse(trouble.orElse("the leader does not upload"));
    }
    if (tail == null || tail.isAbandoned()) {
      tail = new TailUpload();
    }
    if (tail.poll()) {
      return pending();
    }
    tail = null;
    return writer.isCurrent() ? withCatalog() : refuse("the bucket does not respond to the leader");
  }

  private CompletionStage<ReplicaSeedResponse> withCatalog() {
    var response = new ReplicaSeedResponse().localStartOffset(log.local().logStartOffset());
    return log.catalog().thenApply(it -> response.catalog(it.encode()));
  }

  private static CompletionStage<ReplicaSeedResponse> pending() {
    return completedStage(new ReplicaSeedResponse().isPending(true));
  }

  private static CompletionStage<ReplicaSeedResponse> refuse(String why) {
    return completedStage(refusal(why));
  }

  public static ReplicaSeedResponse refusal(String why) {
    return new ReplicaSeedResponse().refusal(why);
  }

  /** An upload that continues for as long as followers poll for its end. */
  private final class TailUpload {
    private final RemoteShard remote = log.remote();
    private final long beganNs = remote.nowNs();
    private long polledNs = beganNs;
    private long periodBeganNs = beganNs;
    private long bytesBeforePeriod = remote.host().uploadedBytes();
    private long passBeganNs;
    private int passes;
    private long endOffset;

    boolean isAbandoned() {
      return remote.nowNs() - polledNs > PERIOD_NS;
    }

    /** Returns whether the follower should keep waiting. */
    boolean poll() {
      polledNs = remote.nowNs();
      if (passes == 0
          || (isUploaded() && passes < MAX_PASSES && polledNs - passBeganNs > SHORT_PASS_NS)) {
        passes++;
        passBeganNs = polledNs;
        endOffset = log.local().lastStableOffset();
        log.confirm();
        log.wake();
      }
      return !isUploaded() && polledNs - beganNs < MAX_WAIT_NS && keepsPace();
    }

    private boolean isUploaded() {
      return writer.isCurrent()
          && Math.max(log.summary().head().endOffset(), log.local().logStartOffset()) >= endOffset;
    }

    /** Counts the uploads of all partitions, because they take turns. */
    private boolean keepsPace() {
      if (polledNs - periodBeganNs < PERIOD_NS) {
        return true;
      }
      long bytes = remote.host().uploadedBytes() - bytesBeforePeriod;
      periodBeganNs = polledNs;
      bytesBeforePeriod += bytes;
      return bytes >= MIN_PERIOD_BYTES;
    }
  }
}
