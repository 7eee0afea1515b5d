package io.barnabas.broker.backup;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.replication.remote.Attempt;
import io.barnabas.replication.remote.ShardStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the bucket's owner from old copies of its disks. The cluster raises a number in its
 * metadata, and then writes it as {@code sequence/GENERATION-NUMBER}. So the bucket is ahead only
 * of a copy. That never catches up, as the number rises only from the one that the bucket has.
 * Brokers that race write the same number. Home shard.
 */
@Internal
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

  /** What current metadata had when it was found to be behind. */
  private @Nullable BucketClaim outdated;

  /**
   * @param remember commits a number to the metadata
   */
  public OwnerSequence(
      CurrentImage current, long checkIntervalMs, LongFunction<CompletionStage<Void>> remember) {
    this.current = current;
    this.remember = remember;
    store = current.store();
    intervalMs = intervalMs(checkIntervalMs);
  }

  /** The least time between two rises. */
  public static long intervalMs(long checkIntervalMs) {
    return Math.clamp(checkIntervalMs, 1_000, 30_000);
  }

  /** From now on another broker's renewal counts for this one. */
  @SuppressWarnings("ReferenceEquality") // images share what has not changed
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

  /** Closing the store fails a renewal that is under way, which deserves no warning. */
  public void close() {
    hasWarned = true;
  }

  /** Whether the number is to rise. */
  public boolean isDue(boolean isIdle) {
    return !isRenewing
        && nowNs() >= renewedNs + (isIdle ? IDLE_INTERVAL_MS : intervalMs) * 1_000_000;
  }

  /** Fails for an old copy. Else it begins a renewal, if one is due. */
  public CompletionStage<Void> check(long generation) {
    return new Listing(store)
        .names(FOLDER)
        .thenApply(names -> names.stream().filter(it -> it.matches("\\d{20}-\\d{20}")).toList())
        .thenCompose(
            names -> {
              // This broker may not have heard of another's renewal yet.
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
          ObjectStoreException.Reason.MISCONFIGURED,
          "this cluster runs on an old copy of its disks, or another copy has taken the bucket, so it writes nothing there. Give a clone a bucket of its own. To take this one over, and drop what is newer there, set %s=%d for all brokers"
              .formatted(BucketClaim.GENERATION, generation + 1));
    }
    if (isDue(false)) {
      // Nothing waits for it: uploads must go on without a quorum, and on a full disk.
      isRenewing = true;
      Stages.whenDone(renew(generation, own(), names), (_, failure) -> onRenewed(failure));
    }
  }

  /** The last object stays, or a listing that runs meanwhile could miss all. */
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
          "Raising {} failed, and is tried again: {}",
          BucketClaim.SEQUENCE,
          Stages.causeOf(failure).getMessage());
    }
    hasWarned = failure != null;
    // A store that denies deletions would get one more object with each check.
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
