package io.barnabas.broker.partition;

import io.barnabas.log.partition.PartitionLog;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.Role;
import io.barnabas.replication.WholeLog;

/** A view of a replica whose log is open. Confined to the replica's shard. */
public record ReplicaStatus(Role role, ReplicaTerms terms) {
  public boolean isLeader() {
    return role instanceof PartitionLeader;
  }

  public PartitionLog log() {
    return whole().local();
  }

  public WholeLog whole() {
    return switch (role) {
      case PartitionLeader leader -> leader.whole();
      case PartitionFollower follower -> follower.whole();
    };
  }

  /** Returns how many committed records this replica lacks. */
  public long lag() {
    return role instanceof PartitionFollower follower ? follower.lag() : 0;
  }
}
