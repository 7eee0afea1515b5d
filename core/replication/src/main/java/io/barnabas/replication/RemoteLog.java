package io.barnabas.replication;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * A replica's view of a log that may have segments in remote storage. This is a class rather than
 * an interface, so that the type check on the fetch path is a single comparison. Confined to the
 * partition's shard.
 */
public abstract class RemoteLog extends WholeLog {
  /** Passed instead of a leader epoch when the replica is a follower. */
  public static final int FOLLOWING = -1;

  /** The state with which a local log starts at the end of a remote segment. */
  public interface Seed {
    /** The new local log start offset. */
    long offset();

    /** Creates the log's folder, with the producer snapshot of that offset. Blocking. */
    void write(Volume volume, LogIdentity log) throws IOException;
  }

  /**
   * A follower's leader.
   *
   * @param isFollowed false once the follower's role has ended
   */
  public record Leader(int brokerId, int epoch, BooleanSupplier isFollowed) {}

  protected RemoteLog(PartitionLog local) {
    super(local);
  }

  /** Applies the topic's current settings, and the replica's leader epoch or {@link #FOLLOWING}. */
  public abstract void configure(int leaderEpoch);

  /** Ends the log's uploads and deletions. */
  public abstract void close();

  /**
   * Requests a refresh of the remote metadata. Returns true if this replica is the leader and
   * already had current metadata.
   */
  public abstract boolean confirm();

  /** The log start offset, even if the local log has not yet advanced to it. */
  public abstract long promisedStartOffset();

  /** The effective {@code local.retention.bytes}, which applies while the log is tiered. */
  public abstract long localRetentionBytes();

  /** Whether the log's folder has a remote log checkpoint, or may get one from work under way. */
  public abstract boolean mayHaveCheckpoint();

  /**
   * Finds the first seed at or after the leader's local log start offset, for a follower that got
   * OFFSET_MOVED_TO_TIERED_STORAGE. Empty if neither the bucket nor the leader provides a seed.
   */
  public abstract CompletionStage<Optional<Seed>> findSeed(Leader leader, long leadersLocalStart);

  /** Whether an empty follower skips the records that are in the bucket (KIP-1023). */
  public abstract boolean skipsUploaded();

  /**
   * Has the leader upload its active segment, and finds the seed at the end of the bucket's
   * records. Empty if the follower has to copy those records.
   */
  public abstract CompletionStage<Optional<Seed>> findLastSeed(Leader leader);
}
