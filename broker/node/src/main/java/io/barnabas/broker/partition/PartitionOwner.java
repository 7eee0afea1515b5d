package io.barnabas.broker.partition;

import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Is told what happens to a hosted partition, on its shard. */
interface PartitionOwner {
  /** This broker is to lead the partition; its log may not be open yet. */
  void onElected(TopicPartition partition);

  /** This broker leads the partition from now on. */
  void onLed(PartitionLeader leader);

  /** This broker leads the partition no more. */
  void onDeposed(TopicPartition partition);

  /** A log was cut: completes when the checkpoints in its directory know that. */
  CompletionStage<Void> onCut(Path directory);

  /** The log start offset has moved, which is to be remembered. */
  void onLogStartOffset();

  /** Something in a log directory has failed. */
  void onStorageFailure(Path directory);

  /** The log is in another directory than it was. */
  void onMoved(LogIdentity from, LogIdentity to);

  ShardAllowance roomIn(Path directory);

  PendingWrites writesIn(Path directory);

  /** The journal of a log directory, null where there is none. */
  @Nullable ShardJournal journalIn(Path directory);

  /** What moves the log between directories. */
  PartitionMover mover(Replica replica, PartitionMover.Host host);

  ReplicaFaults faults();

  ActivePartitions active();

  ReplicatedBytes replicated();

  @Nullable RemoteLogs remote();
}
