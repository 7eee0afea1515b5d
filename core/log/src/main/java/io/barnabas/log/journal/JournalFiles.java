package io.barnabas.log.journal;

import static io.barnabas.log.journal.JournalFile.check;

import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Volume;
import io.barnabas.log.folder.DataLossMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a journal, oldest first, and which logs need them still. A file is used again when
 * neither it nor an older one is needed: an entry that was cut must not outlive the entry that cut
 * it. Only a compacted file is passed over, while every log in it needs it: those logs keep their
 * later entries too. Blocking.
 */
final class JournalFiles {
  private static final int RESERVE_STEP_BYTES = 256 << 10;

  /** A log's tail goes to its segment in pieces of half this size. */
  private static final int REPLAY_BYTES_PER_LOG = 2 << 20;

  private final Path folder;
  private final JournalTerms terms;
  private final RecoveredEntries recovered;
  private final List<Needed> inUse = new ArrayList<>();
  private final Deque<Free> free = new ArrayDeque<>();
  private final long foundSequence;
  private long lastSequence;
  private long previousEnd;

  /** The files up to this one are deleted instead of reused; -1 for none. */
  private long condemnedSequence = -1;

  private long committedBytes;

  /** What the reserve was seen to cover. A full disk shrinks it, so each file looks again. */
  private long reservedBytes;

  private int lastNumber;
  private @Nullable JournalFile current;
  private boolean hasUnsyncedName;
  private boolean isStale;
  private final JournalCheckpoint checkpoint;
  private final FlushedOffsets flushed;
  private JournalExtent checkpointed = JournalExtent.EMPTY;

  /** Until a write succeeds, the file may hold an earlier run's extent, or the failed write's. */
  private boolean isCheckpointInDoubt = true;

  /** A file with the logs that have something in it which is not durable elsewhere. */
  private static final class Needed {
    final Path path;
    final long sequence;
    final Set<JournalKey> keys;

    /** Known once the file is closed. */
    long end;

    /** How many logs have entries in a compacted file; 0 in any other. */
    int compactedKeys;

    Needed(Path path, long sequence, Set<JournalKey> keys) {
      this.path = path;
      this.sequence = sequence;
      this.keys = new HashSet<>(keys);
    }

    boolean isPassedOver() {
      return compactedKeys > 0 && keys.size() == compactedKeys;
    }
  }

  /**
   * @param sequence in the file's header, or 0 if that is in doubt
   */
  private record Free(Path path, long sequence) {}

  JournalFiles(
      Path folder,
      JournalTerms terms,
      JournalScan.Found found,
      RecoveredEntries recovered,
      JournalCheckpoint checkpoint,
      FlushedOffsets flushed,
      boolean isStale) {
    this.isStale = isStale;
    this.flushed = flushed;
    this.checkpoint = checkpoint;
    this.folder = folder;
    this.terms = terms;
    this.recovered = recovered;
    for (JournalScan.FoundFile file : found.files()) {
      Needed needed = new Needed(file.path(), file.sequence(), file.keys());
      needed.end = file.end();
      needed.compactedKeys = file.isCompacted() ? file.keys().size() : 0;
      inUse.add(needed);
    }
    found.unused().forEach(path -> free.add(new Free(path, 0)));
    foundSequence = found.lastSequence();
    lastSequence = found.lastSequence();
    previousEnd = found.lastEnd();
    lastNumber = found.lastNumber();
  }

  long lastSequence() {
    return lastSequence;
  }

  @Nullable JournalFile current() {
    return current;
  }

  /** The file that takes a commit; another than before when that has no room left. */
  JournalFile forCommit(Volume volume, long commitBytes, ByteBuffer buffer) throws IOException {
    JournalFile file = current;
    if (file != null && file.hasRoom(commitBytes)) {
      return file;
    }
    closeCurrent();
    return begin(volume, buffer);
  }

  private JournalFile begin(Volume volume, ByteBuffer buffer) throws IOException {
    setAsideStale(volume);
    reservedBytes = 0;
    boolean isNew = free.isEmpty();
    checkpointFreeFiles(volume);
    Path path = isNew ? newPath() : free.removeFirst().path();
    lastSequence++; // even if this fails: no two files may have the same
    JournalFormat.FileHeader header = new JournalFormat.FileHeader(lastSequence, previousEnd);
    previousEnd = JournalFormat.BLOCK_BYTES;
    hasUnsyncedName |= isNew;
    JournalFile begun;
    try {
      begun = JournalFile.begin(volume, path, header, terms.fileBytes(), buffer);
    } catch (IOException | RuntimeException e) {
      free.addFirst(
          new Free(path, 0)); // it may be as it was, and then no younger one may go before it
      throw e;
    }
    check(inUse.isEmpty() || inUse.getLast().sequence < lastSequence, "files are in order");
    current = begun;
    inUse.add(new Needed(path, lastSequence, Set.of()));
    syncNames(volume);
    checkpoint(volume);
    return begun;
  }

  /** Has the present files deleted as they come free, since they may hold erased records. */
  void condemnAll() {
    condemnedSequence = lastSequence;
  }

  /** A compacted file does not count: it has only what its logs still need. */
  boolean hasCondemned() {
    return condemnedFree() > 0 || cycling().anyMatch(it -> it.sequence <= condemnedSequence);
  }

  /** How many free files must go, in their order, until no condemned one is left. */
  private int condemnedFree() {
    return free.stream().map(it -> it.sequence() <= condemnedSequence).toList().lastIndexOf(true)
        + 1;
  }

  boolean hasRoomForAnother(Volume volume) throws IOException {
    return volume.usableBytes(folder) >= terms.fileBytes();
  }

  /** Continues in a file that has no earlier content. */
  void beginFresh(Volume volume, ByteBuffer buffer) throws IOException {
    setAsideStale(volume);
    delete(volume, free.size());
    closeCurrent();
    begin(volume, buffer);
  }

  private Path newPath() {
    return folder.resolve(++lastNumber + JournalFormat.SUFFIX);
  }

  /**
   * Renames what was found beside a clean shutdown, or the next crash would replay it. Not before
   * the journal is used: a start that is refused leaves all as it was.
   */
  void setAsideStale(Volume volume) throws IOException {
    if (isStale) {
      inUse.forEach(file -> free.add(new Free(file.path, 0)));
      inUse.clear();
      checkpointFreeFiles(volume);
      for (Path file : free.stream().map(Free::path).toList()) {
        hasUnsyncedName = true;
        if (volume.exists(file)) {
          volume.move(file, file.resolveSibling(file.getFileName() + ".stale"));
        }
      }
      free.clear();
      syncNames(volume);
      isStale = false;
    }
  }

  /** Durably notes which files are needed. */
  void checkpoint(Volume volume) throws IOException {
    flushed.save(volume, key -> inUse.stream().anyMatch(file -> file.keys.contains(key)));
    isCheckpointInDoubt = true;
    try {
      checkpoint.writeDurably(volume, extent());
    } finally {
      checkpoint.close();
    }
    checkpointed = extent();
    isCheckpointInDoubt = false;
  }

  /**
   * To be called before the first free file is overwritten or deleted. If the checkpoint still
   * counted it, it would be missed after a crash.
   */
  private void checkpointFreeFiles(Volume volume) throws IOException {
    if (!free.isEmpty()) {
      Path next = free.removeFirst().path();
      free.addFirst(new Free(next, 0));
      check(inUse.stream().noneMatch(it -> it.path.equals(next)), "a needed file is never reused");
    }
    JournalExtent extent = extent();
    if (isCheckpointInDoubt
        || checkpointed.firstSequence() != extent.firstSequence()
        || checkpointed.lastSequence() != extent.lastSequence()
        || checkpointed.fileCount() > extent.fileCount()) {
      checkpoint(volume);
    }
  }

  /** To be called before a commit is acknowledged. */
  void noteCommitted(Volume volume, long commitBytes) throws IOException {
    JournalExtent extent = extent();
    check(
        extent.lastSequence() == checkpointed.lastSequence(), "a crash can't hide a commit's file");
    checkpoint.write(volume, extent);
    long step = committedBytes / RESERVE_STEP_BYTES;
    committedBytes += commitBytes;
    if (committedBytes / RESERVE_STEP_BYTES > step) {
      long logs = inUse.stream().mapToInt(file -> file.keys.size()).max().orElse(0);
      long journalBytes = Math.min(committedBytes, terms.usualBytes());
      long recoveryBytes = Math.min(journalBytes, logs * REPLAY_BYTES_PER_LOG);
      if (recoveryBytes > reservedBytes && new ReserveFile(folder).grow(volume, recoveryBytes)) {
        reservedBytes = recoveryBytes;
      }
    }
  }

  /** Free files behind a compacted one count too, or they could stand in for a missing file. */
  private JournalExtent extent() {
    if (inUse.isEmpty()) {
      return JournalExtent.EMPTY;
    }
    Needed first = inUse.getFirst();
    Needed last = inUse.getLast();
    int count = inUse.size();
    for (Free file : free) {
      count += file.sequence() >= first.sequence && file.sequence() <= last.sequence ? 1 : 0;
    }
    return new JournalExtent(
        first.sequence, last.sequence, count, current == null ? last.end : current.endBytes());
  }

  /** Notes whose entries are in the current file. */
  void need(JournalKey key) {
    check(isCurrent(inUse.getLast()), "entries go to the newest file");
    inUse.getLast().keys.add(key);
  }

  /**
   * Gives up the current file: after a failure nobody knows what is in it behind the last commit.
   */
  void abandonCurrent() {
    try {
      closeCurrent();
    } catch (IOException e) {
      // Its commits are durable; that it can't be closed harms nobody.
      current = null;
    }
  }

  private void closeCurrent() throws IOException {
    JournalFile closing = current;
    if (closing != null) {
      current = null;
      previousEnd = closing.endBytes();
      inUse.getLast().end = previousEnd;
      closing.close();
    }
  }

  void release(JournalRequest.Release release) {
    flushed.note(release.key(), release.flushedOffset());
    for (Needed file : inUse) {
      if (file.sequence <= release.upToSequence()) {
        file.keys.remove(release.key());
      }
    }
  }

  void releaseOthers(Set<JournalKey> keys, long upToSequence) {
    for (Needed file : inUse) {
      if (file.sequence <= upToSequence) {
        file.keys.retainAll(keys);
      }
    }
  }

  /** Takes back the oldest files that nobody needs; what is more than enough is deleted. */
  void reuse(Volume volume) throws IOException {
    freeUnneeded();
    int surplus = free.size() + (int) cycling().count() - terms.fileCount();
    delete(volume, condemnedSequence < 0 ? surplus : Math.max(surplus, condemnedFree()));
  }

  /** Touches no file, so it can follow a failure. */
  void freeUnneeded() {
    for (Iterator<Needed> files = inUse.iterator(); files.hasNext(); ) {
      Needed file = files.next();
      if (file.keys.isEmpty() && !isCurrent(file)) {
        files.remove();
        free.addLast(new Free(file.path, file.sequence));
      } else if (!file.isPassedOver()) {
        break;
      }
    }
  }

  private Stream<Needed> cycling() {
    return inUse.stream().filter(file -> !file.isPassedOver());
  }

  /** The files that this run has written and can't use again yet. */
  int backlog() {
    return (int) cycling().filter(file -> file.sequence > foundSequence).count();
  }

  /** The {@link #backlog}, and the files of earlier runs that can't be used again yet. */
  int heldFiles() {
    return (int) cycling().count();
  }

  /** Plans to compact the file that holds up the others, unless it is newer than the given one. */
  CompactedFile.@Nullable Plan planCompaction(long upToSequence) {
    return cycling()
        .findFirst()
        .filter(it -> it.sequence <= upToSequence && !isCurrent(it) && !it.keys.isEmpty())
        .map(it -> new CompactedFile.Plan(it.path, it.sequence, it.end, Set.copyOf(it.keys)))
        .orElse(null);
  }

  /**
   * Puts a copy in its original's place, unless that has been released meanwhile. The copy has
   * another name and the original is deleted, so a log that is being opened fails to find its
   * entries, and never reads wrong ones.
   */
  void replaceWith(Volume volume, CompactedFile copy) throws IOException {
    CompactedFile.Plan plan = copy.plan();
    Needed original = cycling().findFirst().orElse(null);
    if (original == null
        || original.sequence != plan.sequence()
        || !original.path.equals(plan.source())) {
      volume.delete(CompactedFile.temporaryIn(folder));
      return;
    }
    check(plan.keys().containsAll(original.keys), "a closed file gets no entries");
    new DataLossMarker(folder).add(volume, copy.loss());
    Needed compacted = new Needed(newPath(), original.sequence, original.keys);
    compacted.end = copy.end();
    compacted.compactedKeys = plan.keys().size();
    try {
      hasUnsyncedName = true;
      volume.move(CompactedFile.temporaryIn(folder), compacted.path);
      syncNames(volume);
    } catch (IOException e) {
      free.addLast(new Free(compacted.path, 0));
      throw e;
    }
    inUse.set(inUse.indexOf(original), compacted);
    recovered.relocate(copy, compacted.path);
    free.addLast(new Free(original.path, 0));
    checkpoint(volume); // saves the flushed offsets of the logs that the copy leaves out
    delete(volume, free.size());
  }

  /**
   * Durably, the oldest first: an entry must not come back when the one that cut it is gone. So a
   * file that can't be deleted stays the next in turn.
   */
  private void delete(Volume volume, int count) throws IOException {
    for (int i = 0; i < count && !free.isEmpty(); i++) {
      checkpointFreeFiles(volume);
      hasUnsyncedName = true;
      volume.delete(free.getFirst().path());
      syncNames(volume);
      free.removeFirst();
    }
  }

  private void syncNames(Volume volume) throws IOException {
    if (hasUnsyncedName) {
      volume.syncDirectory(folder);
      hasUnsyncedName = false;
    }
  }

  private boolean isCurrent(Needed file) {
    return current != null && file.sequence == current.sequence();
  }

  /** At the end of a run in which all logs were closed in order nothing is left. */
  void close(Volume volume) throws IOException {
    checkpoint.close();
    closeCurrent();
    reuse(volume);
    delete(volume, free.size());
    volume.delete(CompactedFile.temporaryIn(folder));
    if (inUse.isEmpty()) {
      checkpoint.delete(volume);
      flushed.delete(volume);
    }
  }
}
