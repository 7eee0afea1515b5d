package io.barnabas.cli.ship;

import io.barnabas.cli.ship.Positions.Position;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the lines of a log, each once, while its files are rotated, truncated and edited. It has a
 * position in each recent file, because writers go on in a file that was renamed.
 */
final class FollowedLog implements Closeable {
  /** How many files that were shipped to their end are still watched. */
  private static final int MAX_FINISHED = 16;

  /** Five minutes, after which a deleted file is closed, so that its space is freed. */
  private static final int MAX_IDLE_READS = 3_000;

  /** A writer that buffers may still complete the last line of a rotated file. */
  private static final long LAST_LINE_MS = 5_000;

  private static final int MAX_WARNINGS = 1_000;

  private final Path path;
  private final Set<Path> allLogs;
  private final Options options;
  private final Consumer<String> warnings;
  private final Set<String> warned = new HashSet<>();
  private List<Position> saved;
  private List<FollowedFile> files = List.of();
  private long doneMs;
  private @Nullable Listing listing;
  private long calls;
  private int doubts;

  /**
   * How a log is read.
   *
   * @param patience so many calls go by before a change is judged: an editor or logrotate may be in
   *     the middle of it
   * @param once whether nobody waits for more, so that the last line needs no ending
   * @param numberedRotation whether every file like {@code app-1.log} is a rotated one
   * @param rotatedFolders where rotated files go, besides the log's own folder
   */
  record Options(int patience, boolean once, boolean numberedRotation, List<Path> rotatedFolders) {}

  /**
   * Lines that are sent together.
   *
   * @param next the positions behind them
   */
  record Batch(List<ByteBuffer> lines, Positions next) {}

  private record Listing(List<Generation> rotated, Optional<Generation> live) {
    /** The live file may have grown, and with {@code mayGrow} the rotated ones too. */
    boolean hasSameFilesAs(Listing other, boolean mayGrow) {
      return live.map(Generation::inode).equals(other.live.map(Generation::inode))
          && (mayGrow ? names().equals(other.names()) : rotated.equals(other.rotated));
    }

    private Map<Path, String> names() {
      return rotated.stream().collect(Collectors.toMap(Generation::path, Generation::inode));
    }
  }

  /**
   * @param saved empty to begin with the file that has the name now
   * @param warnings hears of lines that may be left out
   */
  FollowedLog(
      Path path,
      Set<Path> allLogs,
      Optional<Positions> saved,
      Options options,
      Consumer<String> warnings)
      throws IOException {
    this.path = path;
    this.allLogs = allLogs;
    this.options = options;
    this.warnings = warnings;
    Positions start = saved.isPresent() ? saved.get() : endsOf(list().rotated());
    this.saved = start.files();
    this.doneMs = start.doneMs();
  }

  /** What was rotated before the first start is left out, but not what is added to it. */
  private Positions endsOf(List<Generation> rotated) throws IOException {
    List<Position> ends = new ArrayList<>();
    for (Generation file :
        rotated.subList(Math.max(0, rotated.size() - MAX_FINISHED), rotated.size())) {
      if (!file.isPacked() && !file.isAmbiguous(path) && Files.isReadable(file.path())) {
        try (LineFile lines = new LineFile(file)) {
          ends.add(
              new Position(
                  lines.end().brief(), file.inode(), file.modifiedMs(), file.sizeBytes(), false));
        }
      }
    }
    ends.removeIf(it -> it.place().offset() == 0);
    return new Positions(ends, rotated.isEmpty() ? 0 : rotated.getLast().modifiedMs());
  }

  private Listing list() throws IOException {
    Set<Path> folders = new TreeSet<>(options.rotatedFolders());
    folders.removeIf(Files::notExists);
    folders.add(path.resolveSibling(""));
    return new Listing(Generation.rotatedFrom(path, folders, allLogs), Generation.at(path));
  }

  /** The next lines, perhaps none. Those of an older file come first. */
  Batch next(int maxBytes) throws IOException {
    doubts = doubts > 0 || hasChanged() ? doubts + 1 : 0;
    // A rotation during the search makes it begin again.
    while ((listing == null || doubts > options.patience()) && !search()) {
      Thread.onSpinWait();
    }
    List<ByteBuffer> lines = new ArrayList<>();
    for (FollowedFile file : files) {
      // Lines of a file that is yet to be found may come before those of the live one.
      if (doubts > 0 && file.isLive() && (file.isUnread() || file.ifIntact().isEmpty())) {
        break;
      }
      if (file.readInto(lines, isFinished(file), maxBytes)
          || lines.stream().mapToLong(it -> it.remaining() + 1).sum() >= maxBytes) {
        break;
      }
    }
    forgetOld();
    return new Batch(
        lines,
        new Positions(
            files.stream()
                .map(FollowedFile::position)
                .filter(it -> it.place().offset() > 0)
                .toList(),
            doneMs));
  }

  private boolean isFinished(FollowedFile file) {
    return options.once()
        || (!file.isLive()
            && System.currentTimeMillis() - file.file().modifiedMs() > LAST_LINE_MS
            && path.toFile().length() > 0);
  }

  private boolean hasChanged() throws IOException {
    for (FollowedFile file : files) {
      if (file.isLive() && file.ifIntact().isEmpty()) {
        return true;
      }
    }
    boolean isDue =
        calls++ % Math.max(1, options.patience()) == 0
            || (files.stream().anyMatch(it -> it.isLive() && it.isUnread())
                && path.toFile().length() > 0);
    return listing != null && isDue && !listing.hasSameFilesAs(list(), false);
  }

  /** Returns false if files were rotated meanwhile. */
  private boolean search() throws IOException {
    Listing now = list();
    List<Trail.Known> known =
        Stream.concat(
                saved.stream().map(it -> new Trail.Known(it, null)),
                files.stream().map(it -> new Trail.Known(it.position(), it)))
            .toList();
    List<String> news = new ArrayList<>();
    try (Trail trail = new Trail(path, now.rotated(), now.live(), doneMs, news::add)) {
      List<FollowedFile> found = trail.follow(known, options.numberedRotation());
      if (!now.hasSameFilesAs(list(), true)) {
        return false;
      }
      trail.commit();
      for (FollowedFile old : files) {
        if (found.stream().noneMatch(it -> Objects.equals(it.reader(), old.reader()))) {
          old.close();
        }
      }
      files = new ArrayList<>(found);
      doneMs = trail.doneMs();
    } catch (NoSuchFileException e) {
      if (now.hasSameFilesAs(list(), true)) {
        throw e;
      }
      return false;
    }
    saved = List.of();
    listing = now;
    doubts = 0;
    warn(news);
    return true;
  }

  /** A file that is skipped is named once, and every truncation. */
  private void warn(List<String> news) {
    if (warned.size() > MAX_WARNINGS) {
      warned.clear();
    }
    news.stream().filter(it -> it.startsWith(path.toString()) || warned.add(it)).forEach(warnings);
  }

  private void forgetOld() throws IOException {
    List<FollowedFile> finished =
        files.stream().filter(it -> !it.isLive() && it.isAtEnd()).toList();
    for (FollowedFile file : finished) {
      if (file.idleReads() > MAX_IDLE_READS) {
        file.close();
      }
    }
    if (finished.size() > MAX_FINISHED && finished.getFirst().equals(files.getFirst())) {
      try (FollowedFile oldest = files.removeFirst()) {
        doneMs = Math.max(doneMs, oldest.file().modifiedMs());
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (FollowedFile file : files) {
      file.close();
    }
  }
}
