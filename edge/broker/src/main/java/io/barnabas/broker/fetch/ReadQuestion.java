package io.barnabas.broker.fetch;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.repair.ReplicaLifecycle;
import java.util.concurrent.CompletionStage;

/** Reads one partition of a fetch, whatever the role of the replica is. */
record ReadQuestion(FetchPartition wanted, long followersHighWatermark, FetchLimits limits)
    implements PartitionQuestion<ReplicaRead> {
  @Override
  public CompletionStage<ReplicaRead> ask(PartitionLeader leader) {
    return leader.read(wanted, limits.reading(), limits.reader(), limits.origin());
  }

  @Override
  public CompletionStage<ReplicaRead> ask(PartitionFollower follower) {
    return follower.read(wanted, limits.reading(), limits.reader());
  }

  @Override
  public CompletionStage<ReplicaRead> putTo(ReplicaLifecycle replica) {
    if (limits.reader().isFollower()) {
      replica.onFetch(limits.reader(), wanted, followersHighWatermark);
    }
    return limits.reader().isRepair() ? replica.readForRepair(wanted) : replica.ask(this::attempt);
  }
}
