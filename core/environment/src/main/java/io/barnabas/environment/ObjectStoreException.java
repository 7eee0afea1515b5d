package io.barnabas.environment;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A failed request to an {@link ObjectStore}. The message is for operators, and has no secret. */
public final class ObjectStoreException extends RuntimeException {
  /** The reason why a request failed. */
  public enum Reason {
    /** The bucket exists, and has no such object. */
    MISSING,
    /** The object is not what was written. */
    CORRUPT,
    /** There are no credentials, or they are refused. */
    DENIED,
    /** No such bucket, a wrong region, or a store without conditional writes. */
    MISCONFIGURED,
    /** The bucket belongs to a newer copy of this cluster, or to a restore of it. */
    OUTDATED,
    THROTTLED,
    /** The store is down or too slow, or the failure has no more specific reason. */
    UNAVAILABLE
  }

  private final Reason reason;

  public ObjectStoreException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /** Runs a fallback if the stage fails because an object is missing or corrupt. */
  public static <T> CompletionStage<T> ifLost(
      CompletionStage<T> stage, Function<Throwable, CompletionStage<T>> instead) {
    return stage.exceptionallyCompose(
        Stages.recovery(failure -> isLoss(failure) ? instead.apply(failure) : stage));
  }

  /** Whether a stage has failed because an object is missing or corrupt. */
  public static boolean isLoss(Throwable failure) {
    return Stages.causeOf(failure) instanceof ObjectStoreException known
        && (known.reason() == Reason.MISSING || known.reason() == Reason.CORRUPT);
  }
}
