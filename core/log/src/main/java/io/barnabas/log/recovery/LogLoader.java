package io.barnabas.log.recovery;

import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.Corruption;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.journal.JournalInspection;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpan;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentContent;
import io.barnabas.log.state.LoadedLog;
import io.barnabas.log.write.Flusher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a log: takes stock of its files and, where they can't be believed, recovers what they hold.
 * Blocking.
 */
public final class LogLoader {
  private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

  private final LogIdentity identity;
  private final StartPoint start;
  private final LogConfig config;
  private final RecoveredLog journaled;

  /**
   * @param journaled what only the journal may have of the log
   */
  public LogLoader(
      LogIdentity identity, StartPoint start, LogConfig config, RecoveredLog journaled) {
    this.identity = identity;
    this.start = start;
    this.config = config;
    this.journaled = journaled;
  }

  /**
   * Loads the log as it is; makes its folder where there is none. What the journal still has of it
   * is written anew: an opening before this one may have failed at a sync. What the journal has no
   * more of it, because it was to be cut off, must be durable before anybody sees it.
   */
  public LoadedLog open(Volume volume) throws IOException {
    boolean rewrites = journaled.isCut() || !journaled.appends().isEmpty();
    LoadedLog loaded;
    try {
      loaded = load(volume, Long.MAX_VALUE, rewrites);
    } catch (IOException e) {
      if (Corruption.in(e).isPresent() || !truncateUnreadable(volume)) {
        throw e;
      }
      loaded = load(volume, Long.MAX_VALUE, rewrites);
    }
    if (journaled.isCut()) {
      sync(volume, loaded.segments());
    }
    return loaded;
  }

  private boolean truncateUnreadable(Volume volume) throws IOException {
    if (!config.flush().journaled() || journaled.isDamaged() || start.cleanShutdown()) {
      return false;
    }
    new FolderOwner(volume, identity).require();
    long offset =
        journaled.appends().isEmpty()
            ? Long.MAX_VALUE
            : Math.max(start.recoveryPoint(), journaled.appends().getFirst().span().baseOffset());
    return unreadable(volume).truncate(offset);
  }

  private UnreadableEnds unreadable(Volume volume) throws IOException {
    return new UnreadableEnds(volume, identity.folder(), start.recoveryPoint());
  }

  private static void sync(Volume volume, List<Segment> segments) throws IOException {
    for (Segment segment : segments) {
      Flusher.sync(volume, segment.paths().log());
    }
    volume.syncDirectory(segments.getFirst().paths().folder());
  }

  /** Loads the log, and cuts it if it reaches beyond an offset. */
  public LoadedLog cutTo(Volume volume, long endOffset) throws IOException {
    return load(volume, endOffset, false);
  }

  /**
   * As {@link #cutTo}, but also writes anew what no sync has confirmed. What a failed write-back
   * has lost comes from the journal.
   */
  public LoadedLog renew(Volume volume, long endOffset) throws IOException {
    try {
      collectErrors(volume);
      LoadedLog loaded = load(volume, endOffset, true);
      if (loaded.logEndOffset() >= endOffset || !replayJournal(volume)) {
        return loaded;
      }
    } catch (IOException e) {
      boolean isLost = e instanceof DamagedSegmentException || !unreadable(volume).isEmpty();
      if (!isLost || !(replayJournal(volume) || truncateUnreadable(volume))) {
        throw e;
      }
    }
    return load(volume, endOffset, true);
  }

  /**
   * Recovers as after a crash; false if the journal has nothing to give. Reads the whole journal,
   * which keeps the log's entries until its next flush.
   */
  private boolean replayJournal(Volume volume) throws IOException {
    TopicPartition name = identity.topicPartition();
    JournalKey key = new JournalKey(identity.topicId(), name.topic(), name.partition());
    JournalInspection journal = new JournalInspection(volume);
    RecoveredLog found = journal.logOf(identity.directory(), key);
    if (found.isDamaged()) {
      found = journal.logOf(identity.directory(), key); // a file may have been reused meanwhile
    }
    if (found.endOffset() <= start.recoveryPoint()) {
      return false;
    }
    try {
      new ReserveFile(identity.directory())
          .retryForLog(volume, new LogLoader(identity, start, config, found)::open);
    } catch (IOException e) {
      throw found.appends().equals(journal.appendsOf(identity.directory(), key))
          ? e
          : new IOException("The journal was compacted while " + name + " was read from it");
    }
    return true;
  }

  /**
   * Each file reports its failed write-back once, which would cost an attempt each. Loading writes
   * the files again, but a snapshot or transaction index only where it reads wrong.
   */
  private void collectErrors(Volume volume) throws IOException {
    List<String> names = volume.list(identity.folder()).stream().map(Volume.Entry::name).toList();
    NavigableSet<Long> bases = MissingSegments.bases(names, SegmentPaths.LOG);
    Long first = bases.floor(start.recoveryPoint());
    for (long base : bases.tailSet(first == null ? 0 : first)) {
      SegmentPaths paths = new SegmentPaths(identity.folder(), base);
      List.of(paths.log(), paths.offsetIndex(), paths.timeIndex())
          .forEach(path -> collectError(volume, path));
      for (Path path :
          List.of(
              paths.transactionIndex(), paths.transactionChecksum(), paths.producerSnapshot())) {
        if (volume.exists(path)) {
          collectError(volume, path);
          try (VolumeFile file = volume.open(path, OpenMode.WRITE)) {
            FileCopy.copy(file, 0, file.size(), file, 0);
          }
        }
      }
    }
  }

  private static void collectError(Volume volume, Path path) {
    try {
      Flusher.sync(volume, path);
    } catch (IOException e) {
      LOG.warn("{} is written again: {}", path, e.toString());
    }
  }

  private LoadedLog load(Volume volume, long endOffset, boolean rewrites) throws IOException {
    boolean isClaimed = claimFolder(volume);
    List<Volume.Entry> entries = volume.list(identity.folder());
    EpochCheckpoint checkpoint = new EpochCheckpoint(volume, identity.folder());
    boolean hasEpochs = entries.stream().anyMatch(it -> it.name().equals(LeaderEpochs.FILE_NAME));
    LeaderEpochs epochs = hasEpochs ? checkpoint.read() : new LeaderEpochs();
    if (endOffset == Long.MAX_VALUE) {
      entries = new StaleFiles(volume, identity, start, epochs).clear(entries);
    }
    Optional<Corruption> missing =
        MissingSegments.locate(volume, identity.folder(), entries, start, epochs);
    LogFolder folder = LogFolder.inspect(volume, identity.folder(), entries);
    if (isClaimed && !(folder.segmentBytes().isEmpty() && journaled.appends().isEmpty())) {
      syncClaim(volume, folder);
    }
    List<LeaderEpochs.Entry> epochsBefore = epochs.entries();
    if (epochs.truncateFromStart(start.logStartOffset())) {
      checkpoint.writeOrDelete(epochs);
    }
    SegmentsLoader segments =
        new SegmentsLoader(volume, folder, config, epochs, rewrites, journaled);
    SegmentContent last = segments.load(start, flushedOffset(), endOffset);
    checkLastBatch(volume, folder, segments.loaded().getLast().paths(), last);
    JournalReplay replay =
        new JournalReplay(
            volume, folder, journaled, epochs, segments.loaded().getLast().paths(), last);
    if (replay.run(config.retention().compact())) {
      boolean hadLostSyncedRecords = last.nextOffset() < start.recoveryPoint();
      folder = LogFolder.inspect(volume, identity.folder());
      segments = new SegmentsLoader(volume, folder, config, epochs, false, journaled);
      last = segments.load(start.afterCrash(), 0, endOffset);
      replay.requireLoaded(last);
      if (hadLostSyncedRecords) {
        sync(volume, segments.loaded()); // no flush goes below the recovery point
      }
    }
    long logEndOffset = last.nextOffset();
    long logStartOffset =
        Math.max(start.logStartOffset(), segments.loaded().getFirst().baseOffset());
    if (logEndOffset > logStartOffset) {
      List<LeaderEpochs.Entry> known = epochsBefore.isEmpty() ? epochsBefore : epochs.entries();
      epochs = checkpoint.complete(known, segments.loaded(), logStartOffset);
    }
    epochs.truncateFromEnd(logEndOffset);
    epochs.truncateFromStart(logStartOffset);
    if (!epochs.entries().equals(epochsBefore)) {
      checkpoint.write(epochs);
    }
    TransactionRecovery transactions =
        new TransactionRecovery(volume, folder, segments.indexedOffset());
    ProducerRecovery recovery = new ProducerRecovery(volume, folder, transactions);
    ProducerStates producers =
        recovery.recover(segments.loaded().getFirst().baseOffset(), logEndOffset);
    Optional<Corruption> finding =
        missing.isPresent() ? missing : recovery.corruption(start.cleanedOffset());
    transactions.finish(segments.loaded(), logEndOffset);
    if (finding.isEmpty()) {
      finding = checkpoint.mismatch(epochs, segments.loaded(), logEndOffset);
    }
    return new LoadedLog(
        segments.loaded(),
        last.index(),
        last.firstTimestampMs(),
        Math.min(logStartOffset, logEndOffset),
        logEndOffset,
        epochs,
        arrivalsIn(volume, entries),
        producers,
        finding);
  }

  private LateArrivals arrivalsIn(Volume volume, List<Volume.Entry> entries) throws IOException {
    if (entries.stream().noneMatch(it -> it.name().equals(LateArrivals.FILE_NAME))) {
      return new LateArrivals();
    }
    Path file = identity.folder().resolve(LateArrivals.FILE_NAME);
    try {
      return LateArrivals.decode(file, volume.readFully(file));
    } catch (MalformedFileException e) {
      LOG.warn("Retention counts from now on: {}", e.getMessage());
      return LateArrivals.unknown();
    }
  }

  /**
   * Below it the journal can give nothing back, so a bad batch there is no torn end: truncating
   * would destroy the intact ones behind it. A truncation may have ended before its offset.
   */
  private long flushedOffset() {
    if (journaled.appends().isEmpty()) {
      return journaled.isCut() ? 0 : journaled.flushedOffset();
    }
    JournalSpan first = journaled.appends().getFirst().span();
    long offset = Math.min(first.baseOffset(), first.durableOffset());
    boolean mayFollowGap = config.retention().compact() && !journaled.coversGaps();
    return mayFollowGap || offset <= start.logStartOffset() ? 0 : offset;
  }

  private void checkLastBatch(
      Volume volume, LogFolder folder, SegmentPaths paths, SegmentContent last) throws IOException {
    long knownEnd =
        Math.max(
            start.recoveryPoint(), folder.snapshots().isEmpty() ? 0 : folder.snapshots().last());
    if (journaled.appends().isEmpty()
        && (knownEnd < paths.baseOffset() || knownEnd >= last.nextOffset())) {
      return;
    }
    Optional<LastBatchCheck.Misplaced> found =
        new LastBatchCheck(volume, paths, journaled.appends(), knownEnd)
            .find(last.validBytes(), config.retention().compact());
    if (found.isPresent()) {
      throw new DamagedSegmentException(paths.log(), found.get().position(), found.get().offset());
    }
  }

  /**
   * Makes sure that the folder is of this topic; true if it had no topic id. An empty log has
   * nothing to lose, so its id is synced with its first append.
   */
  private boolean claimFolder(Volume volume) throws IOException {
    Path file = identity.folder().resolve(PartitionMetadata.FILE_NAME);
    PartitionMetadata expected = new PartitionMetadata(identity.topicId());
    ByteBuffer content = volume.exists(file) ? volume.readFully(file) : ByteBuffer.allocate(0);
    if (content.equals(expected.encode())) {
      return false;
    }
    FolderOwner owner = new FolderOwner(volume, identity);
    if (PartitionMetadata.isTorn(content)) {
      boolean hasId = owner.create();
      markStart(volume, hasId);
      if (!hasId) {
        owner.writeId();
      }
      return true;
    }
    owner.require();
    PartitionMetadata found = PartitionMetadata.decode(file, content);
    if (!found.equals(expected)) {
      throw new MalformedFileException(
          file, "topic id " + found.topicId() + " where " + expected.topicId() + " is expected");
    }
    return false;
  }

  /**
   * After a full truncation the checkpoints and the journal may still tell of the old log. An empty
   * segment overrules them, and fits on a full disk.
   */
  private void markStart(Volume volume, boolean isNew) throws IOException {
    if (start.logStartOffset() > 0 && (isNew || volume.list(identity.folder()).isEmpty())) {
      volume
          .open(new SegmentPaths(identity.folder(), start.logStartOffset()).log(), OpenMode.WRITE)
          .close();
      volume.syncDirectory(identity.folder());
      volume.syncDirectory(identity.directory());
    }
  }

  /** Also for an empty segment, or a later topic of this name could inherit its start offset. */
  private void syncClaim(Volume volume, LogFolder folder) throws IOException {
    if (!journaled.appends().isEmpty()
        || folder.segmentBytes().values().stream().anyMatch(it -> it > 0)) {
      LOG.info("{} had no topic id, and gets {}", identity.folder(), identity.topicId());
    }
    Flusher.sync(volume, identity.folder().resolve(PartitionMetadata.FILE_NAME));
    volume.syncDirectory(identity.folder());
  }
}
