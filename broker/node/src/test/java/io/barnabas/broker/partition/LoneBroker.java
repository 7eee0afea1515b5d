package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogConfig;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.CopyLimits;
import io.barnabas.replication.LeaderFetches;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A broker that has all partitions alone. */
public final class LoneBroker implements Brokers, LeaderFetches {
  private static final int ID = 1;

  /** What replicas see from one of its shards. */
  public static ReplicaWorld on(Shard shard) {
    LoneBroker broker = new LoneBroker();
    return new ReplicaWorld(
        shard,
        broker,
        (_, _) ->
            CompletableFuture.failedStage(
                new RefusedException(ErrorCode.INVALID_REQUEST, "there are no others")),
        broker,
        30_000,
        false,
        CopyLimits.NONE);
  }

  /** The terms under which it leads a partition. */
  public static ReplicaTerms leads(int leaderEpoch) {
    return new ReplicaTerms(
        Assignment.alone(ID, leaderEpoch), 1, LogConfig.DEFAULT, false, false, false);
  }

  @Override
  public int self() {
    return ID;
  }

  @Override
  public @Nullable InetSocketAddress addressOf(int brokerId) {
    return null;
  }

  @Override
  public long epochOf(int brokerId) {
    return NO_EPOCH;
  }

  @Override
  public boolean isInService(int brokerId) {
    return false;
  }

  @Override
  public @Nullable String rackOf(int brokerId) {
    return null;
  }

  @Override
  public void begin(PartitionFollower follower) {
    throw new AssertionError("it follows nobody");
  }

  @Override
  public void end(PartitionFollower follower) {
    throw new AssertionError("it follows nobody");
  }
}
