package io.barnabas.cli.ship;

import io.barnabas.cli.ship.Positions.Position;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the file of each position after a log was rotated, truncated or edited, and the files that
 * are new. Where the evidence allows two readings, it takes the one that loses no line. Single-use.
 */
final class Trail implements Closeable {
  private final Path log;
  private final Optional<Generation> live;
  private final long doneMs;
  private final Consumer<String> warnings;

  /** The files that no position has claimed, the oldest first. */
  private final List<Generation> unclaimed;

  private final Map<Generation, LineFile> opened = new HashMap<>();
  private final List<FollowedFile> found = new ArrayList<>();

  /** The files that may have been copied: the log if it goes on, or what is still open of it. */
  private final List<LineFile> originals = new ArrayList<>();

  private long newDoneMs;

  /**
   * A position, and what this process knows of its file.
   *
   * @param followed null after a start
   */
  record Known(Position position, @Nullable FollowedFile followed) {
    Place place() {
      return position.place();
    }
  }

  private interface Test {
    boolean passes(Generation file) throws IOException;
  }

  Trail(
      Path log,
      List<Generation> rotated,
      Optional<Generation> live,
      long doneMs,
      Consumer<String> warnings) {
    this.log = log;
    this.live = live;
    this.doneMs = doneMs;
    this.newDoneMs = doneMs;
    this.warnings = warnings;
    this.unclaimed = new ArrayList<>(rotated);
    live.ifPresent(unclaimed::add);
  }

  /**
   * Returns the files to follow, the oldest first.
   *
   * @param trustsNumbers whether every file like {@code app-1.log} is a rotated one
   */
  List<FollowedFile> follow(List<Known> known, boolean trustsNumbers) throws IOException {
    List<Known> moved = new ArrayList<>();
    for (Known it : known) {
      if (!findByInode(it)) {
        moved.add(it);
      }
    }
    List<Known> unread = moved.stream().filter(it -> it.place().offset() == 0).toList();
    moved.removeAll(unread);
    for (Known it : moved) {
      if (!(it.position().isLive() ? findLive(it) : findPacked(it)) && !findElsewhere(it)) {
        giveUp(it);
      }
    }
    addNew(trustsNumbers);
    for (Known it : unread) {
      Optional<LineFile> gone = intact(it);
      if (gone.isPresent() && gone.get().size() > 0 && !isFound(it, gone.get().end())) {
        keepOpen(it, gone.get());
      }
    }
    found.sort(
        Comparator.comparing(FollowedFile::isLive).thenComparingLong(it -> it.file().modifiedMs()));
    return found;
  }

  long doneMs() {
    return newDoneMs;
  }

  /** Finds a rotated file. The one with the log's name is left until copies were looked for. */
  private boolean findByInode(Known it) throws IOException {
    Optional<Generation> same = first(file -> !isLive(file) && it.position().isDoneWith(file));
    if (same.isPresent()) {
      unclaimed.remove(same.get());
      return found.add(new FollowedFile(same.get(), false, Lines.noneAt(it.place()), null));
    }
    // An inode alone proves nothing, unless the open file keeps it from being reused.
    return claim(
        it,
        file ->
            !isLive(file)
                && hasInodeOf(it, file)
                && (it.place().offset() == 0
                    ? intact(it).isPresent()
                    : open(file).holds(it.place())));
  }

  private static boolean hasInodeOf(Known it, Generation file) {
    return file.hasInode() && file.inode().equals(it.position().inode());
  }

  /** Finds a rotated file that has been compressed, or copied to another disk. */
  private boolean findPacked(Known it) throws IOException {
    return claim(
        it,
        file ->
            !isLive(file)
                && file.modifiedMs() >= it.position().modifiedMs()
                && (it.place().isTelling() || file.modifiedMs() == it.position().modifiedMs())
                && open(file).holds(it.place()));
  }

  private boolean findLive(Known it) throws IOException {
    Place place = it.place();
    boolean mayGoOn = it.followed() == null || !it.followed().wasCut();
    Test goesOn =
        file ->
            isLive(file)
                && mayGoOn
                && (hasInodeOf(it, file) || !file.hasInode() || place.isTelling())
                && open(file).holds(place);
    Test isCopy = file -> !isLive(file) && isRecent(file, it) && open(file).holds(place);
    return claim(
            it, file -> !file.isAmbiguous(log) && isCopy.passes(file) && !isCopyOfLive(it, file))
        || claim(it, goesOn)
        || claim(it, isCopy)
        || findEdited(it)
        || findShortCopy(it);
  }

  private boolean isRecent(Generation file, Known it) {
    return file.modifiedMs() > doneMs || file.modifiedMs() >= it.position().modifiedMs();
  }

  private boolean findEdited(Known it) throws IOException {
    for (Generation file : unclaimed) {
      boolean mayBeEdited =
          isLive(file) || hasInodeOf(it, file) || (isRecent(file, it) && !file.isAmbiguous(log));
      Optional<Lines> moved = mayBeEdited ? open(file).find(it.place()) : Optional.empty();
      if (moved.isPresent()) {
        return take(file, moved.get(), true);
      }
    }
    return false;
  }

  /** A copy may still be growing while its original is open. */
  private boolean findShortCopy(Known it) throws IOException {
    Optional<Generation> copy =
        intact(it).isPresent()
            ? Optional.empty()
            : first(
                file -> !isLive(file) && isRecent(file, it) && open(file).endsBefore(it.place()));
    return copy.isPresent() && take(copy.get(), Lines.noneAt(open(copy.get()).end()), false);
  }

  private static Optional<LineFile> intact(Known it) throws IOException {
    return it.followed() == null ? Optional.empty() : it.followed().ifIntact();
  }

  /** Finds a file that was given any other name, or that is still open though it is gone. */
  private boolean findElsewhere(Known it) throws IOException {
    Optional<Generation> renamed = Generation.withInode(log, it.position().inode());
    if (renamed.isPresent()
        && !renamed.get().path().equals(log)
        && found.stream().noneMatch(other -> other.file().path().equals(renamed.get().path()))
        && !renamed.get().isPacked()
        && open(renamed.get()).holds(it.place())) {
      return take(renamed.get(), Lines.noneAt(it.place()), it.position().isLive());
    }
    Optional<LineFile> open = intact(it);
    open.ifPresent(originals::add);
    return open.isPresent() && keepOpen(it, open.get());
  }

  private boolean keepOpen(Known it, LineFile gone) {
    Generation last = Objects.requireNonNull(it.followed()).file();
    return found.add(new FollowedFile(last, false, Lines.noneAt(it.place()), gone));
  }

  private boolean isFound(Known it, Place end) throws IOException {
    for (FollowedFile file : found) {
      LineFile lines = file.reader();
      if (hasInodeOf(it, file.file()) || (lines != null && lines.holds(end))) {
        return true;
      }
    }
    return false;
  }

  private void giveUp(Known it) {
    if (it.position().doneBytes() < 0) {
      warnings.accept(
          "%s was truncated or replaced, and no rotated file has the shipped position, byte %d. Lines after it, if there were any, are missing. If rotated files go to another folder, use --rotated-dir"
              .formatted(log, it.place().offset()));
    }
  }

  private void addNew(boolean trustsNumbers) throws IOException {
    Set<String> schemes = found.stream().map(it -> it.file().scheme()).collect(Collectors.toSet());
    for (Generation file : List.copyOf(unclaimed)) {
      if (!isLive(file) && (file.modifiedMs() <= doneMs || file.sizeBytes() == 0)) {
        continue;
      }
      // Another program's log is not compressed, and has no extension after its number.
      boolean isOfOwnScheme =
          (file.isPacked() || file.hasAddedExtension(log)) && schemes.contains(file.scheme());
      if (isLive(file)) {
        take(file, Lines.noneAt(Place.START), false);
      } else if (file.isAmbiguous(log) && !trustsNumbers && !isOfOwnScheme) {
        warnings.accept(
            "Not shipping %s: it looks like another log. If it is a rotated %s, use --numbered-rotation"
                .formatted(file.path(), log.getFileName()));
      } else if (!isCopyOf(originals, file)) {
        take(file, Lines.noneAt(Place.START), false);
      } else if (unclaimed.stream()
          .anyMatch(later -> !isLive(later) && later.modifiedMs() > file.modifiedMs())) {
        // The latest copy stays under watch: its original may be truncated next.
        newDoneMs = file.modifiedMs();
      }
    }
  }

  /** Whether a file is the start of the live one, as after logrotate's {@code copy}. */
  private boolean isCopyOfLive(Known it, Generation file) throws IOException {
    return live.isPresent()
        && (hasInodeOf(it, live.get()) || !live.get().hasInode())
        && isCopyOf(List.of(open(live.get())), file);
  }

  private boolean isCopyOf(List<LineFile> others, Generation file) throws IOException {
    for (LineFile other : others) {
      Place end = open(file).end();
      if (end.hasSingularLine() && other.holds(end)) {
        return true;
      }
    }
    return false;
  }

  private boolean isLive(Generation file) {
    return file.path().equals(log);
  }

  private Optional<Generation> first(Test test) throws IOException {
    for (Generation file : unclaimed) {
      if (test.passes(file)) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  private boolean claim(Known it, Test test) throws IOException {
    Optional<Generation> file = first(test);
    return file.isPresent() && take(file.get(), Lines.noneAt(it.place()), it.position().isLive());
  }

  private boolean take(Generation file, Lines from, boolean wasLive) throws IOException {
    LineFile lines = open(file);
    unclaimed.remove(file);
    if (wasLive && isLive(file)) {
      originals.add(lines);
    }
    return found.add(new FollowedFile(file, isLive(file), from, lines));
  }

  private LineFile open(Generation file) throws IOException {
    LineFile lines = opened.get(file);
    if (lines == null) {
      lines = new LineFile(file);
      opened.put(file, lines);
    }
    return lines;
  }

  /** Leaves the files that are followed open when this is closed. */
  void commit() {
    found.forEach(it -> opened.remove(it.file(), it.reader()));
  }

  @Override
  public void close() throws IOException {
    for (LineFile it : opened.values()) {
      it.close();
    }
  }
}
