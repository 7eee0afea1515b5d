package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.task.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One share partition's calls to its coordinator, each repeated until it succeeds or is fenced. */
final class CoordinatorCalls {
  private static final Logger log = LoggerFactory.getLogger(CoordinatorCalls.class);
  private static final long FIRST_RETRY_MS = 10;
  private static final long MAX_RETRY_MS = 500;

  /** After about five seconds. */
  private static final int WARNING_ATTEMPT = 15;

  private final ShareWorld world;
  private final SharePartitionKey key;
  private final int leaderEpoch;
  private final Consumer<RefusedException> onFenced;
  private int stateEpoch;
  private boolean isClosed;

  /**
   * @param onFenced hears what clients are told when the share partition can't go on
   */
  CoordinatorCalls(
      ShareWorld world,
      SharePartitionKey key,
      int leaderEpoch,
      Consumer<RefusedException> onFenced) {
    this.world = world;
    this.key = key;
    this.leaderEpoch = leaderEpoch;
    this.onFenced = onFenced;
  }

  int stateEpoch() {
    return stateEpoch;
  }

  void read(Consumer<ShareProgress> then) {
    attempt(
        () -> world.store().read(key, leaderEpoch),
        state -> {
          stateEpoch = state.stateEpoch();
          then.accept(state.progress());
        },
        0);
  }

  void write(ShareProgress progress, Runnable then) {
    ShareState write = new ShareState(stateEpoch, leaderEpoch, progress);
    attempt(() -> world.store().write(key, write), _ -> then.run(), 0);
  }

  void readSummary(Consumer<ShareStateSummary> then) {
    attempt(() -> world.store().readSummary(key), then, 0);
  }

  void close() {
    isClosed = true;
  }

  private <T> void attempt(Supplier<CompletionStage<T>> call, Consumer<T> then, int failures) {
    if (isClosed) {
      return;
    }
    Stages.whenDone(
        call.get(),
        (result, failure) ->
            inOwnTurn(
                () -> {
                  if (failure == null) {
                    then.accept(result);
                  } else {
                    onFailure(failure, failures, () -> attempt(call, then, failures + 1));
                  }
                }));
  }

  /** A stage would swallow a defect, and leave the share partition waiting for ever. */
  private void inOwnTurn(Runnable task) {
    world.shard().execute(() -> run(task));
  }

  private void run(Runnable task) {
    try {
      if (!isClosed) {
        task.run();
      }
    } catch (RuntimeException defect) {
      log.error("Share partition {} failed, and is loaded again", key, defect);
      fence(ErrorCode.UNKNOWN_SERVER_ERROR, "the broker failed; its log says more");
    }
  }

  private void onFailure(Throwable failure, int failures, Runnable retry) {
    Throwable cause = Stages.causeOf(failure);
    String why = String.valueOf(cause.getMessage());
    switch (cause instanceof RefusedException it ? it.error() : ErrorCode.UNKNOWN_SERVER_ERROR) {
      case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH -> fence(ErrorCode.NOT_LEADER_OR_FOLLOWER, why);
      case INVALID_REQUEST, GROUP_ID_NOT_FOUND -> fence(ErrorCode.UNKNOWN_SERVER_ERROR, why);
      default -> {
        if (failures == WARNING_ATTEMPT) {
          log.warn("Share partition {} waits for its coordinator: {}", key, cause.toString());
        }
        long delayMs = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS << Math.min(failures, 8));
        world.shard().timers().schedule(delayMs, retry);
      }
    }
  }

  private void fence(ErrorCode told, String why) {
    onFenced.accept(new RefusedException(told, why));
  }
}
