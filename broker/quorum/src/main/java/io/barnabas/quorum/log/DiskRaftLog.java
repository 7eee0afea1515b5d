package io.barnabas.quorum.log;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Volume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.LogEnd;
import io.barnabas.quorum.log.BatchIndex.Entry;
import io.barnabas.quorum.log.Segments.Place;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the metadata log for the Raft library in the files of Kafka's KRaft mode. What is asked of
 * each method, Kafka's own log of this kind shows. Blocking; one thread.
 *
 * <p>Invariant: the log begins at offset 0 or where a snapshot ends that is there.
 */
public final class DiskRaftLog implements RaftLog {
  private static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);

  private final Segments segments;
  private final SnapshotFiles snapshots;
  private final BatchIndex index;
  private long startOffset;
  private long highWatermark;
  private EndListener endListener = _ -> {};
  private @Nullable UncheckedIOException readFailure;

  /** Hears how much of the log is sure to be on disk: after a sync, and before a truncation. */
  public interface EndListener {
    void onDurableEnd(LogEnd end);
  }

  private DiskRaftLog(Segments segments, SnapshotFiles snapshots, BatchIndex index) {
    this.segments = segments;
    this.snapshots = snapshots;
    this.index = index;
  }

  /**
   * Opens the log in a folder, which is made if it is not there.
   *
   * @throws io.barnabas.metadata.MetadataStoreException if it is damaged
   */
  public static DiskRaftLog open(Volume volume, Path folder) throws IOException {
    volume.createDirectoriesDurably(folder);
    BatchIndex index = new BatchIndex();
    SnapshotFiles snapshots = SnapshotFiles.open(volume, folder);
    // Kafka keeps a week of batches that its latest snapshot stands for, two of each second.
    OffsetAndEpoch latest = snapshots.latest().orElse(new OffsetAndEpoch(0, 0));
    snapshots.deleteBefore(latest);
    Segments segments =
        Segments.open(
            volume,
            folder,
            latest.offset(),
            batch -> {
              if (batch.nextOffset() > latest.offset()) {
                addNext(index, batch);
              }
            });
    try {
      DiskRaftLog log = new DiskRaftLog(segments, snapshots, index);
      log.startOffset = log.findStart(folder);
      log.highWatermark = log.startOffset;
      index.dropBefore(log.startOffset);
      log.truncateToLatestSnapshot();
      return log;
    } catch (RuntimeException e) {
      segments.abandon();
      throw e;
    }
  }

  private static void addNext(BatchIndex index, Entry batch) {
    if (!index.isEmpty() && index.last().nextOffset() != batch.baseOffset()) {
      throw new MetadataStoreException(
          "The metadata log goes on at offset %d where %d is expected"
              .formatted(batch.baseOffset(), index.last().nextOffset()));
    }
    index.add(batch);
  }

  /** A crash may have come between a snapshot and the deletion of what it stands for. */
  private long findStart(Path folder) {
    long firstOffset = index.isEmpty() ? 0 : index.first().baseOffset();
    if (index.isEmpty()) {
      return snapshots.latest().map(OffsetAndEpoch::offset).orElse(0L);
    }
    if (firstOffset == 0) {
      return 0;
    }
    return snapshots
        .firstFrom(firstOffset)
        .map(OffsetAndEpoch::offset)
        .orElseThrow(
            () ->
                new MetadataStoreException(
                    "The metadata log in %s begins at offset %d, and there is no snapshot of what was before"
                        .formatted(folder, firstOffset)));
  }

  /** Tells the listener at once, and from now on. */
  public void reportEndTo(EndListener listener) {
    endListener = listener;
    flush(false);
  }

  /** Throws what a read has met. The library would only log it, and go on leading. */
  public void requireReadable() {
    if (readFailure != null) {
      throw readFailure;
    }
  }

  private <T> T reading(Step<T> step) {
    try {
      return step.run();
    } catch (IOException e) {
      readFailure = new UncheckedIOException(e);
      throw readFailure;
    } catch (RuntimeException e) {
      Defects.check(e); // while it serves a fetch, the library would only log it
      throw e;
    }
  }

  private long end() {
    return index.isEmpty() ? startOffset : Math.max(startOffset, index.last().nextOffset());
  }

  @Override
  public LogAppendInfo appendAsLeader(Records records, int epoch) {
    return append(LeaderChange.withSortedVotes((MemoryRecords) records), epoch, true);
  }

  /** The library syncs on voters only. A broker must not forget what it has acted on either. */
  @Override
  public LogAppendInfo appendAsFollower(Records records, int epoch) {
    LogAppendInfo appended = append(records, epoch, false);
    flush(false);
    return appended;
  }

  private LogAppendInfo append(Records records, int epoch, boolean isLeader) {
    ByteBuffer bytes = ((MemoryRecords) records).buffer();
    if (!bytes.hasRemaining()) {
      throw new IllegalArgumentException("There is nothing to append");
    }
    long firstOffset = end();
    ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    int sizeBytes = 0;
    while (copy.limit() - sizeBytes >= RecordBatch.HEADER_BYTES) {
      RecordBatch batch = RecordBatch.at(copy, sizeBytes);
      boolean isWhole = batch.sizeBytes() <= copy.limit() - sizeBytes;
      if (!isWhole || (!isLeader && batch.partitionLeaderEpoch() > epoch)) {
        break;
      }
      if (isLeader) {
        batch.assignPartitionLeaderEpoch(epoch);
      }
      write(copy, batch);
      sizeBytes += batch.sizeBytes();
    }
    return new LogAppendInfo(firstOffset, end() - 1);
  }

  private void write(ByteBuffer bytes, RecordBatch batch) {
    if (!batch.isCrcValid() || batch.baseOffset() != end()) {
      throw new CorruptRecordException(
          "The batch at offset %d can't follow offset %d".formatted(batch.baseOffset(), end()));
    }
    Place place =
        unchecked(
            () ->
                segments.append(
                    batch.baseOffset(), bytes.slice(batch.position(), batch.sizeBytes())));
    index.add(
        new Entry(batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), place));
  }

  @Override
  public LogFetchInfo read(long fromOffset, Isolation isolation, int maxBytes) {
    long limit = isolation == Isolation.COMMITTED ? highWatermark : end();
    List<Entry> behind = reading(() -> index.from(fromOffset));
    int sizeBytes = 0;
    for (Entry entry : behind) {
      int withThis = sizeBytes + entry.place().sizeBytes();
      boolean isNear = entry.place().segment() == behind.getFirst().place().segment();
      if (!isNear || entry.nextOffset() > limit || (sizeBytes > 0 && withThis > maxBytes)) {
        break;
      }
      sizeBytes = withThis;
    }
    int wantedBytes = sizeBytes;
    ByteBuffer bytes =
        wantedBytes == 0
            ? ByteBuffer.allocate(0)
            : reading(() -> segments.readVerified(behind, wantedBytes));
    return new LogFetchInfo(
        MemoryRecords.readableRecords(bytes), new LogOffsetMetadata(fromOffset));
  }

  @Override
  public int lastFetchedEpoch() {
    return index.isEmpty()
        ? latestSnapshotId().map(OffsetAndEpoch::epoch).orElse(0)
        : index.last().epoch();
  }

  @Override
  public OffsetAndEpoch endOffsetForEpoch(int epoch) {
    return reading(() -> endOf(epoch));
  }

  private OffsetAndEpoch endOf(int epoch) {
    List<Entry> later = index.afterEpoch(epoch);
    if (later.isEmpty()) {
      return new OffsetAndEpoch(end(), lastFetchedEpoch());
    }
    int epochBefore = index.epochUpTo(epoch);
    return epochBefore >= 0
        ? new OffsetAndEpoch(later.getFirst().baseOffset(), epochBefore)
        : new OffsetAndEpoch(
            startOffset, earliestSnapshotId().map(OffsetAndEpoch::epoch).orElse(0));
  }

  @Override
  public LogOffsetMetadata endOffset() {
    return new LogOffsetMetadata(end());
  }

  @Override
  public LogOffsetMetadata highWatermark() {
    return new LogOffsetMetadata(highWatermark);
  }

  @Override
  public long startOffset() {
    return startOffset;
  }

  /**
   * The epoch begins with the record of the change of leaders, which the leader appends at once.
   */
  @Override
  public void initializeLeaderEpoch(int epoch) {}

  @Override
  public void truncateTo(long offset) {
    if (offset < highWatermark) {
      throw new IllegalArgumentException(
          "What is committed up to %d can't be truncated to %d".formatted(highWatermark, offset));
    }
    List<Entry> cut = index.from(offset);
    if (!cut.isEmpty()) {
      Place first = cut.getFirst().place();
      index.cutTo(offset);
      flush(false);
      unchecked(
          () -> {
            segments.cutTo(first);
            return true;
          });
    }
  }

  /** A follower that has fetched a snapshot beyond its log goes on from there. */
  @Override
  public boolean truncateToLatestSnapshot() {
    OffsetAndEpoch latest = latestSnapshotId().orElse(null);
    int lastEpoch = index.isEmpty() ? 0 : index.last().epoch();
    if (latest == null
        || latest.epoch() < lastEpoch
        || (latest.epoch() == lastEpoch && latest.offset() <= end())) {
      return false;
    }
    unchecked(
        () -> {
          segments.deleteAll();
          snapshots.deleteBefore(latest);
          return true;
        });
    index.cutTo(0);
    startOffset = latest.offset();
    highWatermark = startOffset;
    flush(false);
    return true;
  }

  @Override
  public void updateHighWatermark(LogOffsetMetadata offset) {
    highWatermark = Math.clamp(offset.offset(), highWatermark, end());
  }

  @Override
  public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
    if (!snapshots.has(id) || id.offset() <= startOffset || id.offset() > highWatermark) {
      return false;
    }
    startOffset = id.offset();
    index.dropBefore(startOffset);
    unchecked(
        () -> {
          segments.deleteBefore(index.isEmpty() ? Long.MAX_VALUE : index.first().place().segment());
          snapshots.deleteBefore(id);
          return true;
        });
    return true;
  }

  /** The latest snapshot is all that anybody needs who is behind it. */
  @Override
  public boolean maybeClean() {
    return latestSnapshotId().map(this::deleteBeforeSnapshot).orElse(false);
  }

  @Override
  public void flush(boolean forceActiveSegment) {
    unchecked(
        () -> {
          segments.sync();
          return true;
        });
    endListener.onDurableEnd(new LogEnd(lastFetchedEpoch(), end()));
  }

  @Override
  public TopicPartition topicPartition() {
    return METADATA;
  }

  @Override
  public Uuid topicId() {
    return Uuid.METADATA_TOPIC_ID;
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
    if (id.offset() < startOffset) {
      return Optional.empty();
    }
    if (id.offset() > highWatermark
        || !validateOffsetAndEpoch(id.offset(), id.epoch()).offsetAndEpoch().equals(id)) {
      throw new IllegalArgumentException("The committed log has no end " + id);
    }
    return createNewSnapshotUnchecked(id);
  }

  @Override
  public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
    return snapshots.has(id)
        ? Optional.empty()
        : Optional.of(unchecked(() -> snapshots.write(id, this::onSnapshotFrozen)));
  }

  @Override
  public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
    return reading(() -> snapshots.read(id));
  }

  @Override
  public Optional<RawSnapshotReader> latestSnapshot() {
    return latestSnapshotId().flatMap(this::readSnapshot);
  }

  @Override
  public Optional<OffsetAndEpoch> latestSnapshotId() {
    return snapshots.latest();
  }

  @Override
  public Optional<OffsetAndEpoch> earliestSnapshotId() {
    return snapshots.earliest();
  }

  /** The log goes on in another file, so that this one can be deleted after the next snapshot. */
  @Override
  public void onSnapshotFrozen(OffsetAndEpoch id) {
    if (!index.isEmpty()) {
      unchecked(
          () -> {
            segments.begin(end());
            return true;
          });
    }
  }

  @Override
  public void close() {
    unchecked(
        () -> {
          segments.close();
          return true;
        });
  }

  /** Lets go of the files after a failure, so that the log can be opened again. */
  public void abandon() {
    segments.abandon();
    snapshots.abandon();
  }

  private interface Step<T> {
    T run() throws IOException;
  }

  /** The library has no checked failures; who polls it sorts them out. */
  private static <T> T unchecked(Step<T> step) {
    try {
      return step.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
