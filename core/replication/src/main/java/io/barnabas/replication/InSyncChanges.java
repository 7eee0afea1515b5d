package io.barnabas.replication;

import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Asks the controller for a leader whose in-sync set has to change (KIP-497). */
public interface InSyncChanges {

  /**
   * Asks for another set. Completes on the asker's shard with what is in force then; fails with
   * {@link RefusedException} as AlterPartition does. Where the controller can't be reached the
   * request is held, or fails with a retriable error.
   */
  CompletionStage<Decision> propose(Shard asker, Proposal proposal);

  /** Whether the controller is within reach, and takes a change for this reason. */
  default boolean mayPropose(IsrChangeReason reason) {
    return false;
  }

  /** Whether the controller has missed a heartbeat. */
  default boolean isOutOfTouch() {
    return false;
  }

  /** Whether this process was paused, and may not know yet that it was replaced meanwhile. */
  default boolean hasJustWoken() {
    return false;
  }

  /** Whether another broker was down when last probed. For times without a controller. */
  default boolean seemsDown(int broker) {
    return false;
  }

  /** Whether a probe that begins after this call finds it down. Completes on the asker's shard. */
  default CompletionStage<Boolean> isDown(Shard asker, int broker) {
    return CompletableFuture.completedStage(false);
  }

  /** Whether another broker leads a partition in a later epoch, from the best case to the worst. */
  enum Rival {
    NONE,
    POSSIBLE,
    FOUND
  }

  /** Asks some other brokers. For times without a controller. Completes on the asker's shard. */
  default CompletionStage<Rival> findRival(
      Shard asker, TopicPartition partition, int leaderEpoch, IntPredicate brokers) {
    return CompletableFuture.completedStage(Rival.NONE);
  }

  /** Whether a write or a sync counts as slow. */
  static boolean isSlow(long tookMs) {
    return tookMs >= LateWrites.SLOW_MS;
  }

  /**
   * A replica's write has taken {@link LateWrites#NOTABLE_MS} or more, and may still be under way.
   * If its disk is the cause, the replica may have to leave the set.
   */
  default void onSlowWrite(Path directory, long tookMs) {}

  /** Null if nobody could take over from a stalled disk. */
  default @Nullable LateWrites lateWritesOn(Shard shard) {
    return null;
  }

  /** The leader has refused a request because another broker probably leads by now. */
  default void onPresumedDeposed(TopicPartition partition, int leaderEpoch) {}

  /**
   * A set that a leader wants.
   *
   * @param partitionEpoch of the state that the leader knows
   * @param reason null for the changes that Kafka has
   */
  record Proposal(
      Uuid topicId,
      int partition,
      int leaderEpoch,
      int partitionEpoch,
      List<Member> isr,
      @Nullable IsrChangeReason reason) {}

  /**
   * One of a set.
   *
   * @param brokerEpoch under which it fetches, -1 where that is not known
   */
  record Member(int brokerId, long brokerEpoch) {}

  /** What the controller has decided. */
  record Decision(int leaderEpoch, int partitionEpoch, List<Integer> isr) {}
}
