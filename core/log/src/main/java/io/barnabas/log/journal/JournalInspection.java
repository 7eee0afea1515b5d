package io.barnabas.log.journal;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.Entry;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.DataLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a journal file for people to look into, as a start would read it. Blocking. */
public final class JournalInspection {
  private static final long UNKNOWN = -1;

  private final Volume volume;

  public JournalInspection(Volume volume) {
    this.volume = volume;
  }

  /**
   * What a file has.
   *
   * @param previousEnd where the file before it ends
   * @param findings in the order of their positions
   * @param end where it ends
   * @param isEndTold whether the file after it says so; else the end is where no commit begins
   */
  public record Report(
      long sequence, long previousEnd, List<Finding> findings, long end, boolean isEndTold) {}

  /** Something in a file. */
  public sealed interface Finding {
    /** Where in the file it is. */
    long position();

    /** An entry that is as it was written. */
    record Sound(JournalEntry entry) implements Finding {
      @Override
      public long position() {
        return entry.position();
      }
    }

    /**
     * What was durable once and is damaged.
     *
     * @param entry whose batches are damaged, null if not even that can be told
     */
    record Damaged(long position, @Nullable JournalEntry entry) implements Finding {}
  }

  /**
   * What the journal of a directory has of a log; part of it may be in the log's segments already.
   * The directory may be in use: nothing in it is changed. What is not in the journal any more when
   * this returns is in the segments.
   */
  public List<RecoveredAppend> appendsOf(Path directory, JournalKey key) throws IOException {
    return logOf(directory, key).appends();
  }

  /** What {@link #appendsOf} finds, in the form that a recovery takes. */
  public RecoveredLog logOf(Path directory, JournalKey key) throws IOException {
    RecoveredEntries entries = new RecoveredEntries();
    entries.noteGapsAreCovered();
    new JournalScan(volume, directory, entries).run();
    return entries.of(key);
  }

  /**
   * The journal of a directory that no broker uses.
   *
   * @param loss what a start would find missing
   */
  public record Content(
      Function<JournalKey, RecoveredLog> logs, Set<JournalKey> keys, DataLoss loss) {}

  /** Reads all files of a directory's journal, and changes nothing. */
  public Content read(Path directory) throws IOException {
    RecoveredEntries entries = new RecoveredEntries();
    JournalScan scan = new JournalScan(volume, directory, entries);
    DataLoss missing = new JournalCheckpoint(directory).check(volume, scan.run().files());
    FlushedOffsets.read(volume, directory).all().forEach(entries::addFlushed);
    return new Content(entries::of, entries.keys(), scan.loss().or(missing));
  }

  /** Reads a file; empty if it has no header, as one that is not used yet. */
  public Optional<Report> inspect(Path path) throws IOException {
    JournalFormat.FileHeader header = JournalScan.header(volume, path);
    return header == null ? Optional.empty() : Optional.of(report(path, header));
  }

  private Report report(Path path, JournalFormat.FileHeader header) throws IOException {
    long toldEnd = header.end(following(path, header.sequence()));
    List<Finding> findings = new ArrayList<>();
    try (VolumeFile file = volume.open(path, OpenMode.READ)) {
      long end =
          new CommitScan(file, header.sequence(), toldEnd)
              .run(
                  entry -> findings.add(new Finding.Sound(entry)),
                  damage -> findings.add(new Finding.Damaged(damage.position(), damage.entry())));
      findings.sort(Comparator.comparingLong(Finding::position));
      return new Report(
          header.sequence(),
          Math.max(UNKNOWN, header.previousEnd()),
          findings,
          end,
          toldEnd != UNKNOWN);
    }
  }

  private JournalFormat.@Nullable FileHeader following(Path path, long sequence)
      throws IOException {
    Path folder = path.toAbsolutePath().getParent();
    if (folder == null) {
      return null;
    }
    for (Entry entry : volume.list(folder)) {
      if (!entry.isFolder() && entry.name().endsWith(JournalFormat.SUFFIX)) {
        JournalFormat.FileHeader other = JournalScan.header(volume, folder.resolve(entry.name()));
        if (other != null && other.sequence() == sequence + 1) {
          return other;
        }
      }
    }
    return null;
  }
}
