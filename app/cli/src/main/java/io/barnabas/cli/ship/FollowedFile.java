package io.barnabas.cli.ship;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One file of a log, and how far it is shipped. */
final class FollowedFile implements Closeable {
  private final Generation file;
  private final boolean isLive;
  private Place place;
  private List<Lines.Line> inserted;

  /** Null once a file is done with, until it changes. */
  private @Nullable LineFile open;

  private boolean wasCut;
  private boolean isAtEnd;
  private long idleReads;

  /**
   * @param from the place, and lines before it that are still to be shipped
   */
  FollowedFile(Generation file, boolean isLive, Lines from, @Nullable LineFile open) {
    this.file = file;
    this.isLive = isLive;
    this.place = from.next();
    this.inserted = from.all();
    this.open = open;
    this.isAtEnd = open == null;
  }

  Generation file() {
    return file;
  }

  boolean isLive() {
    return isLive;
  }

  boolean isUnread() {
    return place.offset() == 0;
  }

  boolean isAtEnd() {
    return isAtEnd;
  }

  long idleReads() {
    return idleReads;
  }

  /** Whether it was seen truncated, and its lines can't tell whether it has been restored since. */
  boolean wasCut() {
    return wasCut;
  }

  /** The open file, unless it no longer has what was shipped from it. */
  Optional<LineFile> ifIntact() throws IOException {
    boolean isIntact = open != null && !wasCut && (place.offset() == 0 || open.holds(place));
    wasCut |= open != null && !isIntact && !place.isTelling();
    return isIntact ? Optional.ofNullable(open) : Optional.empty();
  }

  @Nullable LineFile reader() {
    return open;
  }

  /**
   * Adds the next lines, and returns whether the file may have more already.
   *
   * @param isFinished whether the last line needs no ending
   */
  boolean readInto(List<ByteBuffer> texts, boolean isFinished, int maxBytes) throws IOException {
    if (open == null || wasCut) {
      return false;
    }
    Lines lines = open.read(place, isFinished || file.isPacked(), maxBytes);
    Stream.concat(inserted.stream(), lines.all().stream())
        .map(Lines.Line::text)
        .forEach(texts::add);
    inserted = List.of();
    place = lines.next();
    idleReads = lines.isEmpty() ? idleReads + 1 : 0;
    isAtEnd = place.offset() >= open.size();
    if (isAtEnd && file.isPacked()) {
      close();
    }
    return lines.isFull() && !lines.isEmpty();
  }

  Positions.Position position() {
    boolean isDone = isAtEnd && !isLive;
    return new Positions.Position(
        isDone ? place.brief() : place,
        file.inode(),
        file.modifiedMs(),
        isDone ? file.sizeBytes() : -1,
        isLive);
  }

  @Override
  public void close() throws IOException {
    if (open != null) {
      open.close();
      open = null;
    }
  }
}
