package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One share partition's calls to its coordinator, each repeated until it succeeds or is fenced. */
final class CoordinatorCalls {
  private static final Backoff RETRY = new Backoff(10, 500);

  private final ShareWorld world;
  private final SharePartitionKey key;
  private final int leaderEpoch;
  private final Consumer<RefusedException> onFenced;
  private final Tasks tasks;
  private int stateEpoch;

  /**
   * @param onFenced receives the error for clients when the share partition can't continue
   */
  CoordinatorCalls(
      ShareWorld world,
      Tasks tasks,
      SharePartitionKey key,
      int leaderEpoch,
      Consumer<RefusedException> onFenced) {
    this.world = world;
    this.key = key;
    this.leaderEpoch = leaderEpoch;
    this.onFenced = onFenced;
    this.tasks = tasks;
  }

  /** Returns the share partition's background tasks, which stop when it closes. */
  Tasks tasks() {
    return tasks;
  }

  SharePartitionKey key() {
    return key;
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
        });
  }

  void write(ShareProgress progress, Runnable then) {
    ShareState write = new ShareState(stateEpoch, leaderEpoch, progress);
    attempt(() -> world.store().write(key, write), _ -> then.run());
  }

  void readSummary(Consumer<ShareStateSummary> then) {
    attempt(() -> world.store().readSummary(key), then);
  }

  /**
   * Retries a call, then continues in a new shard turn. An unexpected exception causes the share
   * partition to be reloaded.
   */
  private <T> void attempt(Supplier<CompletionStage<T>> call, Consumer<T> then) {
    Stages.whenDone(
        tasks.retry("share state", RETRY, Long.MAX_VALUE, cause -> told(cause) == null, call),
        (result, cause) ->
            world
                .shard()
                .execute(
                    () -> run(cause == null ? () -> then.accept(result) : () -> fence(cause))));
  }

  private void run(Runnable action) {
    if (!tasks.isClosed()) {
      Stages.onFailure(Stages.done().thenRun(action), this::fence);
    }
  }

  /** Maps a failure to the error code for clients, or to null if the call should be retried. */
  private static @Nullable ErrorCode told(Throwable cause) {
    return switch (cause instanceof RefusedException it ? it.error() : ErrorCode.NONE) {
      case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
      case INVALID_REQUEST, GROUP_ID_NOT_FOUND -> ErrorCode.UNKNOWN_SERVER_ERROR;
      default -> null;
    };
  }

  private void fence(Throwable cause) {
    ErrorCode error = Objects.requireNonNullElse(told(cause), ErrorCode.UNKNOWN_SERVER_ERROR);
    onFenced.accept(new RefusedException(error, String.valueOf(cause.getMessage())));
  }
}
