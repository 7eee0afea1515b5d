package io.barnabas.backup;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.ShardStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes the bucket's owner from clusters that run on stale copies of its disks. The cluster
 * increments a number in its metadata, and then writes it to the bucket as {@code
 * sequence/GENERATION-NUMBER}. Only a stale copy can therefore be behind the bucket, and a cluster
 * that is behind never increments its number. Racing brokers write the same number. Confined to the
 * home shard.
 */
public final class OwnerSequence {
  private static final Logger LOG = LoggerFactory.getLogger(OwnerSequence.class);
  static final String FOLDER = "sequence/";
  private static final long IDLE_INTERVAL_MS = 600_000;

  private final CurrentImage current;
  private final ShardStore store;
  private final LongFunction<CompletionStage<Void>> remember;
  private final long intervalMs;
  private long renewedNs = Long.MIN_VALUE;
  private boolean isRenewing;
  private boolean hasWarned;

  /** The claim that was still behind the bucket after the metadata had caught up. */
  private @Nullable BucketClaim outdated;

  /** Creates a sequence that commits its numbers to the metadata through {@code remember}. */
  public OwnerSequence(
      CurrentImage current, long checkIntervalMs, LongFunction<CompletionStage<Void>> remember) {
    this.current = current;
    this.remember = remember;
    store = current.store();
    intervalMs = intervalMs(checkIntervalMs);
  }

  /** Returns the minimum time between two increments. */
  public static long intervalMs(long checkIntervalMs) {
    return Math.clamp(checkIntervalMs, 1_000, 30_000);
  }

  /**
   * Starts watching the metadata, so that a renewal by any broker resets this broker's interval.
   */
  @SuppressWarnings("ReferenceEquality") // images share unchanged parts
  public void start() {
    current
        .controller()
        .addListener(
            (before, after, _) -> {
              if (before.state() != after.state()
                  && BucketClaim.of(after).sequence() > BucketClaim.of(before).sequence()) {
                renewedNs = nowNs();
              }
            });
  }

  /** Suppresses the warning for an in-flight renewal, which fails when the store is closed. */
  public void close() {
    hasWarned = true;
  }

  /** Whether it is time to increment the number. */
  public boolean isDue(boolean isIdle) {
    return !isRenewing
        && nowNs() >= renewedNs + (isIdle ? IDLE_INTERVAL_MS : intervalMs) * 1_000_000;
  }

  /** Fails if this cluster runs on a stale copy of its disks. Otherwise starts a renewal if due. */
  public CompletionStage<Void> check(long generation) {
    return new Listing(store)
        .names(FOLDER)
        .thenApply(names -> names.stream().filter(it -> it.matches("\\d{20}-\\d{20}")).toList())
        .thenCompose(
            names -> {
              // This broker may not have seen another broker's renewal yet.
              boolean isInDoubt = isBehind(generation, names) && !own().equals(outdated);
              return (isInDoubt ? current.catchUp() : Stages.done())
                  .thenRun(() -> judge(generation, names));
            });
  }

  private boolean isBehind(long generation, List<String> names) {
    BucketClaim own = own();
    return (own.generation() > 0 && own.generation() < generation)
        || (!names.isEmpty() && names.getLast().compareTo(nameOf(generation, own.sequence())) > 0);
  }

  private void judge(long generation, List<String> names) {
    if (isBehind(generation, names)) {
      outdated = own();
      throw new ObjectStoreException(
          ObjectStoreException.Reason.OUTDATED,
          "this cluster runs on an old copy of its disks, or another copy has taken over the bucket, so it does not write to the bucket. If it is a clone, give it its own bucket. To get the newer data of a backup, stop it and run barnabas restore with empty directories. To take over this bucket and discard the newer data in it, set %s=%d for all brokers"
              .formatted(BucketClaim.GENERATION, generation + 1));
    }
    if (isDue(false)) {
      // Renew in the background: uploads must continue without a quorum or with a full disk.
      isRenewing = true;
      Stages.whenDone(renew(generation, own(), names), (_, failure) -> onRenewed(failure));
    }
  }

  /** Keeps the previous sequence object, because a concurrent listing could otherwise find none. */
  private CompletionStage<Void> renew(long generation, BucketClaim own, List<String> names) {
    String last = nameOf(generation, own.sequence());
    return (names.contains(last) ? Stages.done() : put(last))
        .thenCompose(_ -> remember.apply(own.nextSequence()))
        .thenCompose(_ -> put(nameOf(generation, own.nextSequence())))
        .thenCompose(
            _ ->
                Stages.each(
                    store.shard(),
                    names,
                    1,
                    it -> it.equals(last) ? Stages.done() : store.delete(FOLDER + it)));
  }

  private void onRenewed(@Nullable Throwable failure) {
    if (failure != null && !hasWarned) {
      LOG.warn(
          "Incrementing {} failed, retrying: {}",
          BucketClaim.SEQUENCE,
          Stages.causeOf(failure).getMessage());
    }
    hasWarned = failure != null;
    // Do not retry early if the store denies deletions: each attempt would leave another object.
    boolean isDenied =
        failure instanceof ObjectStoreException it
            && it.reason() == ObjectStoreException.Reason.DENIED;
    renewedNs = failure == null || isDenied ? nowNs() : Long.MIN_VALUE;
    isRenewing = false;
  }

  private CompletionStage<Void> put(String name) {
    return store.put(FOLDER + name, ByteBuffer.allocate(1));
  }

  private static String nameOf(long generation, long number) {
    return Attempt.digits(generation) + "-" + Attempt.digits(number);
  }

  private BucketClaim own() {
    return BucketClaim.of(current.controller().image());
  }

  private long nowNs() {
    return store.shard().clock().monotonicNs();
  }
}
