package io.barnabas.broker.partition;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Role;
import io.barnabas.replication.repair.ReplicaLifecycle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Asks a partition's leader something, on the partition's shard; seldom a follower too. */
@FunctionalInterface
public interface PartitionQuestion<R> {
  /** Asks the replica here, whatever its role is. */
  static <R> PartitionQuestion<R> toAny(Function<Role, CompletionStage<R>> question) {
    return new PartitionQuestion<>() {
      @Override
      public CompletionStage<R> ask(PartitionLeader leader) {
        return question.apply(leader);
      }

      @Override
      public CompletionStage<R> ask(PartitionFollower follower) {
        return question.apply(follower);
      }
    };
  }

  CompletionStage<R> ask(PartitionLeader leader);

  /** Asks a replica, which may have the question wait or refuse it. */
  default CompletionStage<R> putTo(ReplicaLifecycle replica) {
    return replica.ask(this::attempt);
  }

  default CompletionStage<R> ask(PartitionFollower follower) {
    return CompletableFuture.failedStage(
        new RefusedException(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, "another broker leads the partition"));
  }

  /** Asks; a defect is an answer too, so that nobody waits for ever. */
  default CompletionStage<R> attempt(Role role) {
    try {
      return switch (role) {
        case PartitionLeader leader -> ask(leader);
        case PartitionFollower follower -> ask(follower);
      };
    } catch (RuntimeException defect) {
      return CompletableFuture.failedStage(defect);
    }
  }
}
