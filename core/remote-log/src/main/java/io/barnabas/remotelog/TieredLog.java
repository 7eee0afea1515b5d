package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.read.ReadResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.RemoteCheckpoint;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.replication.Reading;
import io.barnabas.replication.RemoteLog;
import io.barnabas.replication.Replica;
import io.barnabas.replication.WholeLog;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A replica's log on a broker that has a bucket. Offsets from the log start offset up to the local
 * log start offset are remote only. A tiered log writes its {@link RemoteCheckpoint} before it
 * updates its in-memory view of those offsets. A log that is only backed up has no checkpoint.
 */
public final class TieredLog extends RemoteLog {
  private static final Catalog.Summary NOTHING = Catalog.EMPTY.summary();

  private final RemoteShard remote;
  private final Replica.Owner owner;
  private final EffectiveRetention retention = new EffectiveRetention(this);
  private RemoteTerms terms;
  private boolean isTiered;
  private boolean hasCheckpoint;
  private long startOffset;
  private long sweptNumber;
  private long cleaningLimit = Long.MAX_VALUE;

  /** As in Kafka, this offset is kept even after the last remote segment is deleted. */
  private long tieredEndOffset;

  private Catalog.Summary summary = NOTHING;

  /** Replaced at each role change; null while the topic does not use the bucket. */
  private @Nullable RemoteTask task;

  private @Nullable RemoteReader reader;

  private TieredLog(PartitionLog local, RemoteShard remote, Replica.Owner owner) {
    super(local);
    this.remote = remote;
    this.owner = owner;
    terms = remote.host().termsOf(local.identity().topicId());
    isTiered = terms.isTiered();
  }

  /** Reads the checkpoint of a log that was just opened. It needs no object store. */
  static CompletionStage<WholeLog> open(
      PartitionLog local, RemoteShard remote, Replica.Owner owner) {
    long endOffset = local.logEndOffset();
    boolean mayHaveSkipped =
        local.logStartOffset() > 0 && remote.host().termsOf(local.identity().topicId()).purges();
    return new LocalTier(local)
        .inFolder(it -> RemoteCheckpoint.recover(it, local.identity(), endOffset, mayHaveSkipped))
        .<WholeLog>thenApply(
            found -> {
              TieredLog log = new TieredLog(local, remote, owner);
              found.ifPresent(log::onSaved);
              if (log.startOffset > local.logStartOffset()) {
                // The log directory's checkpoints are behind. If this deletion fails, the first
                // round repeats it.
                local.advanceHighWatermark(log.startOffset);
                Stages.watch(local.deleteRecordsBefore(log.startOffset));
              }
              return log;
            })
        .exceptionallyCompose(recovery(failure -> notOpened(local, failure)));
  }

  private static CompletionStage<WholeLog> notOpened(PartitionLog local, Throwable cause) {
    var failure = new LogException.StorageFailure("The log can't be opened: " + cause, cause);
    return Stages.settled(local.close()).thenCompose(_ -> CompletableFuture.failedStage(failure));
  }

  @Override
  public void configure(int leaderEpoch) {
    terms = remote.host().termsOf(local().identity().topicId());
    boolean isEnabled = terms.isTiered() && !isTiered;
    if (isEnabled) {
      // Only a leader with current metadata knows that nothing has been offloaded yet.
      isTiered = true;
      startOffset = remote.isStarted() && leaderEpoch != FOLLOWING ? local().logStartOffset() : 0;
      summary = NOTHING;
      tieredEndOffset = 0;
    }
    cleanUpTo(cleaningLimit);
    boolean usesBucket = isTiered || terms.isBackedUp() || terms.purges();
    if (task != null && (isEnabled || !usesBucket || task.leaderEpoch() != leaderEpoch)) {
      close();
    }
    if (usesBucket && task == null) {
      task = new RemoteTask(this, leaderEpoch, owner::beforeUpload);
      remote.logs().add(this);
      wake();
    } else if (isTiered && !terms.isTiered()) {
      wake();
    }
  }

  @Override
  public boolean mayHaveCheckpoint() {
    return isTiered;
  }

  @Override
  public void close() {
    if (task != null) {
      task.end();
      task = null;
      remote.logs().remove(this);
    }
  }

  /** Looks for work now. */
  public void wake() {
    if (task != null && remote.isStarted()) {
      task.wake();
    }
  }

  @Override
  public boolean confirm() {
    return task != null && task.confirm();
  }

  /** Why uploads, deletions or reads fail, for the operator. */
  public Optional<String> trouble() {
    return task()
        .flatMap(RemoteTask::trouble)
        .or(() -> Optional.ofNullable(reader).flatMap(RemoteReader::trouble));
  }

  public boolean isLeader() {
    return task != null && task.leaderEpoch() != FOLLOWING;
  }

  @Override
  public boolean isTiered() {
    return isTiered;
  }

  public RemoteTerms terms() {
    return terms;
  }

  @Override
  public long localRetentionBytes() {
    return terms.localRetention().bytes();
  }

  /** The summary of the last catalog that this replica has seen. */
  public Catalog.Summary summary() {
    return summary;
  }

  @Override
  public long startOffset() {
    return isTiered ? Math.min(startOffset, local().logStartOffset()) : local().logStartOffset();
  }

  @Override
  public long promisedStartOffset() {
    return isTiered ? startOffset : local().logStartOffset();
  }

  boolean hasRemoteOnly() {
    return startOffset() < local().logStartOffset();
  }

  @Override
  public boolean knowsStart() {
    return !hasRemoteOnly() || summary.head().number() > 0;
  }

  @Override
  public long tieredEndOffset() {
    return isTiered ? tieredEndOffset : 0;
  }

  @Override
  public LeaderEpochs epochs() {
    if (!hasRemoteOnly()) {
      return local().leaderEpochs();
    }
    LeaderEpochs all = summary.head().epochsBelow(local().logStartOffset(), local().leaderEpochs());
    all.truncateFromStart(startOffset);
    return all;
  }

  RemoteReader reader() {
    if (reader == null) {
      reader = new RemoteReader(this);
    }
    return reader;
  }

  @Override
  public CompletionStage<ReadResult> read(long offset, int maxBytes, Reading reading, long bound) {
    if (isRemote(offset)) {
      return reader().read(offset, maxBytes, reading, bound);
    }
    CompletionStage<ReadResult> read = super.read(offset, maxBytes, reading, bound);
    // The local segment may be offloaded during the read.
    return !isTiered
        ? read
        : read.exceptionallyCompose(
            recovery(
                failure ->
                    isRemote(offset)
                        ? read(offset, maxBytes, reading, bound)
                        : CompletableFuture.failedStage(failure)));
  }

  @Override
  public CompletionStage<Optional<TimestampedOffset>> offsetForTimestamp(long timestampMs) {
    return new TimestampLookup(this).firstNotBefore(timestampMs);
  }

  @Override
  public CompletionStage<Optional<TimestampedOffset>> offsetOfMaxTimestamp() {
    return new TimestampLookup(this).largest();
  }

  @Override
  public CompletionStage<Void> deleteRecordsBefore(long offset) {
    return (offset > Math.max(promisedStartOffset(), summary.head().endOffset())
            ? afterCut()
            : Stages.done())
        .thenCompose(
            _ ->
                isTiered && offset > startOffset && offset <= local().highWatermark()
                    ? save(null, offset, 0)
                    : Stages.done())
        .thenCompose(_ -> super.deleteRecordsBefore(offset));
  }

  @Override
  public CompletionStage<Void> deleteOldSegments() {
    if (isTiered && localLimitBytes() >= 0) {
      wake();
    }
    return retention.deleteOldSegments();
  }

  @Override
  public CompletionStage<Void> deleteSegmentsBelow(long offset, String reason) {
    return afterCut().thenCompose(_ -> super.deleteSegmentsBelow(offset, reason));
  }

  @Override
  public long localLimitBytes() {
    return isTiered && terms.offloads() ? localRetentionBytes() : super.localLimitBytes();
  }

  @Override
  public long offloadableOffset() {
    return terms.offloads() && trouble().isEmpty() ? tieredEndOffset() : 0;
  }

  @Override
  public void offloadBelow(long offset) {
    if (task != null && terms.offloads() && offset > local().logStartOffset()) {
      task.offloadEarly(offset);
      wake();
    }
  }

  public EffectiveRetention retention() {
    return retention;
  }

  Optional<LogBackup> backup() {
    return task().flatMap(RemoteTask::backup);
  }

  CompletionStage<Void> afterCut() {
    return backup().flatMap(LogBackup::cut).map(LogCut::beforeDeletion).orElseGet(Stages::done);
  }

  @Override
  public CompletionStage<Optional<Seed>> findSeed(Leader leader, long leadersLocalStart) {
    return new SeedSearch(this, leader).first(leadersLocalStart);
  }

  @Override
  public boolean skipsUploaded() {
    return terms.offloads() && remote.host().settings().skipsUploaded();
  }

  @Override
  public CompletionStage<Optional<Seed>> findLastSeed(Leader leader) {
    return new SeedSearch(this, leader).last();
  }

  /** Empty unless the replica leads a topic that uses the bucket. */
  public Optional<SeedSource> seedSource() {
    return task().flatMap(RemoteTask::seedSource);
  }

  Optional<RemoteTask> task() {
    return Optional.ofNullable(task);
  }

  /**
   * Stores the new remote state. The start offset and the swept number never decrease.
   *
   * @param catalog the new catalog, or null to keep the current one
   */
  CompletionStage<Void> save(@Nullable Catalog catalog, long start, long swept) {
    if (!isTiered) {
      summary = catalog == null ? summary : catalog.summary();
      sweptNumber = Math.max(sweptNumber, swept);
      return Stages.done();
    }
    LogIdentity identity = local().identity();
    long leastStart = Math.max(start, startOffset);
    return tier()
        .inFolder(
            volume -> {
              RemoteCheckpoint old =
                  RemoteCheckpoint.read(volume, identity.folder()).orElse(RemoteCheckpoint.UNKNOWN);
              return new RemoteCheckpoint(
                      catalog == null ? old.catalog() : catalog,
                      Math.max(leastStart, old.startOffset()),
                      Math.max(swept, old.sweptNumber()))
                  .write(volume, identity);
            })
        .exceptionally(
            recovery(
                failure -> {
                  throw failure instanceof LogException known
                      ? known
                      : new LogException.StorageFailure(
                          LocalTier.CHECKPOINT_FILE + " can't be written: " + failure, failure);
                }))
        .thenAccept(this::onSaved);
  }

  private void onSaved(RemoteCheckpoint saved) {
    isTiered = true;
    hasCheckpoint = true;
    summary = saved.catalog().summary();
    long end = summary.head().endOffset();
    tieredEndOffset = summary.segments() > 0 ? end : Math.min(end, tieredEndOffset);
    startOffset = saved.startOffset();
    sweptNumber = saved.sweptNumber();
    onStartChanged();
  }

  /** Called when the checkpoint is deleted. */
  void onTieringEnded() {
    hasCheckpoint = false;
    isTiered = terms.isTiered();
    cleanUpTo(cleaningLimit);
    onStartChanged();
  }

  CompletionStage<Boolean> havePeersEndedTiering() {
    return remote.host().havePeersEndedTiering(remote.shard(), local().identity());
  }

  /** Compaction waits until tiering has ended, because {@link TieringEnd} may add older records. */
  void cleanUpTo(long offset) {
    cleaningLimit = offset;
    tier().cleanUpTo(isTiered ? 0 : offset);
  }

  /** Reports an outdated catalog instead of a loss if another leader has expired the object. */
  <T> CompletionStage<T> unlessExpired(Extent extent, CompletionStage<T> read) {
    long number = extent.attempt().number();
    return ObjectStoreException.ifLost(
        read,
        _ -> objects().latest().thenCompose(it -> it.expiredNumber() < number ? read : outdated()));
  }

  private <T> CompletionStage<T> outdated() {
    confirm();
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, "the catalog has changed"));
  }

  /** Loads the full catalog that the summary describes, or a later catalog. */
  CompletionStage<Catalog> catalog() {
    Catalog head = summary.head();
    if (summary.segments() <= 1) {
      return CompletableFuture.completedStage(head);
    }
    Path folder = local().identity().folder();
    return tier()
        .inFolder(volume -> RemoteCheckpoint.read(volume, folder).orElse(RemoteCheckpoint.UNKNOWN))
        .thenCompose(
            saved ->
                saved.catalog().number() >= head.number()
                    ? CompletableFuture.completedStage(saved.catalog())
                    : ObjectStoreException.ifLost(
                        objects().catalog(head.author().attempt()), _ -> outdated()));
  }

  /**
   * The offset up to which a catalog matches this log. Epoch start offsets are not compared for a
   * compacted log, because a replica that fetched it sees epochs start later.
   */
  long commonEnd(Catalog catalog, long endOffset) {
    boolean mayHaveGaps = local().config().retention().compact() || local().cleanedOffset() > 0;
    LeaderEpochs known = hasUnlistedRange() ? local().leaderEpochs() : epochs();
    return Math.max(
        catalog.commonEnd(known, endOffset),
        mayHaveGaps ? catalog.endOfSharedEpoch(known, endOffset) : 0);
  }

  /**
   * The offset up to which a catalog can be trusted. After a takeover, the catalog may come from
   * another copy of this cluster, which had different records in the same leader epochs.
   */
  long credibleEnd(Catalog catalog, long generation) {
    long written = catalog.author().generation();
    // An intermediate owner may have replaced the records that the checkpoint covers.
    long known = written == summary.head().author().generation() ? summary.head().endOffset() : 0;
    return written < generation ? Math.max(known, local().logStartOffset()) : Long.MAX_VALUE;
  }

  /**
   * Whether local segments were lost beyond the known catalog's end, and their epochs with them.
   */
  boolean hasUnlistedRange() {
    return hasRemoteOnly() && summary.head().endOffset() < local().logStartOffset();
  }

  boolean lacksCheckpoint() {
    return isTiered && !hasCheckpoint;
  }

  boolean hasExpiredObjects() {
    return summary.head().expiredNumber() > sweptNumber && !keepsHistory();
  }

  boolean keepsHistory() {
    return remote.host().bucket().keepsHistory();
  }

  Replica.Owner owner() {
    return owner;
  }

  void count(RemoteShard.Event event, long amount) {
    remote.host().count(local().topicPartition(), event, amount);
  }

  RemoteShard remote() {
    return remote;
  }

  RemotePartition objects() {
    return RemotePartition.of(remote.store(), local().identity());
  }

  LocalTier tier() {
    return new LocalTier(local());
  }
}
