package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Receives a hosted partition's events, on the partition's shard. */
interface PartitionOwner {
  /** Called when this broker is elected leader. The log may not be open yet. */
  void onElected(TopicPartition partition);

  /** Called when this broker starts to act as leader. */
  void onLed(PartitionLeader leader);

  /** Called when this broker stops being leader. */
  void onDeposed(TopicPartition partition);

  /**
   * Called after a log is truncated. Completes when the directory's checkpoints reflect the
   * truncation.
   */
  CompletionStage<Void> onCut(Path directory);

  /** Called when the log start offset has changed and needs to be checkpointed. */
  void onLogStartOffset();

  /** Called after a storage failure in a log directory. */
  void onStorageFailure(Path directory);

  /** Called after the log has moved to another directory. */
  void onMoved(LogIdentity from, LogIdentity to);

  Shard shard();

  /** Whether retention is also applied between its periodic checks. */
  boolean checksRetentionEarly();

  ShardAllowance roomIn(Path directory);

  PendingWrites writesIn(Path directory);

  /** Returns a log directory's journal, or null if it has none. */
  @Nullable ShardJournal journalIn(Path directory);

  /** Returns the object that moves the replica's log between directories. */
  PartitionMover mover(Replica replica, PartitionMover.Host host);

  CompletionStage<Void> rewind(LogIdentity log, int leaderEpoch, long endOffset);

  ReplicaFaults faults();

  ActivePartitions active();

  ReplicatedBytes replicated();

  @Nullable RemoteLogs remote();
}
