package io.barnabas.cli.ship;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Reads lines from an open file, which stays readable when it is renamed or deleted. */
final class LineFile implements Closeable {
  /** A longer line goes in pieces: brokers take about twice as much by default. */
  static final int MAX_LINE_BYTES = 512 << 10;

  static final int READ_BYTES = 2 * MAX_LINE_BYTES;
  private static final int MAX_LINES = 20_000;
  private static final int CHECKED_BYTES = 1024;
  private static final int KEPT_LINES = 32;

  /** More zeros than a character of any encoding begins with. */
  private static final int HOLE_BYTES = 4;

  private final Path path;
  private FileChannel channel;
  private boolean isPacked;

  /**
   * Where offsets count from; -1 until it is known. A writer that does not append leaves zeros at
   * the start of a file that was truncated under it.
   */
  private long origin = -1;

  LineFile(Generation file) throws IOException {
    path = file.path();
    isPacked = file.isPacked();
    channel = FileChannel.open(path);
  }

  /** The size of the content. */
  long size() throws IOException {
    if (isPacked) {
      channel = Archive.unpack(path, channel);
      isPacked = false;
    }
    if (origin < 0) {
      origin = leadingZeros();
    }
    return Math.max(0, channel.size() - origin);
  }

  private long leadingZeros() throws IOException {
    ByteBuffer piece = ByteBuffer.allocate(LineFormat.HEAD_BYTES);
    long zeros = 0;
    while (channel.read(piece.clear(), zeros) > 0) {
      int text = piece.flip().mismatch(ByteBuffer.allocate(piece.limit()));
      zeros += text < 0 ? piece.limit() : text;
      if (text >= 0) {
        break;
      }
    }
    return zeros < HOLE_BYTES ? 0 : zeros;
  }

  /** Whether the bytes at the start and before the place are those that were shipped. */
  boolean holds(Place place) throws IOException {
    return place.offset() > 0
        && size() >= place.offset()
        && checksumBefore(place.offset()) == place.tail()
        && checksumBefore(Math.min(place.offset(), CHECKED_BYTES)) == place.head();
  }

  /** Whether this is a copy that was made before the last lines were written and shipped. */
  boolean endsBefore(Place place) throws IOException {
    if (size() >= CHECKED_BYTES) {
      return size() < place.offset() && checksumBefore(CHECKED_BYTES) == place.head();
    }
    List<Integer> own = end().firstLines();
    return size() < place.offset()
        && !own.isEmpty()
        && Collections.indexOfSubList(place.firstLines(), own) == 0;
  }

  /** The place behind all that the file has now. */
  Place end() throws IOException {
    return placeAt(size(), List.of());
  }

  private Place placeAt(long offset, List<Integer> lastLines) throws IOException {
    List<Integer> first =
        read(Place.START, true).all().stream()
            .limit(KEPT_LINES)
            .filter(it -> it.end() <= offset)
            .map(it -> checksum(it.text()))
            .toList();
    return new Place(
        offset,
        checksumBefore(Math.min(offset, CHECKED_BYTES)),
        checksumBefore(offset),
        first,
        lastLines);
  }

  /**
   * The next lines; none if the file has something else before the place.
   *
   * @param isFinished whether nothing is appended any more, so that the last line needs no ending
   */
  Lines read(Place from, boolean isFinished) throws IOException {
    return read(from, isFinished, READ_BYTES);
  }

  /** The same, ending with the line that reaches {@code maxBytes}. */
  Lines read(Place from, boolean isFinished, int maxBytes) throws IOException {
    if (from.offset() == 0) {
      origin = -1;
    }
    // The bytes before the place come with the same read, so that a truncation can't come between.
    int known = (int) Math.min(CHECKED_BYTES, from.offset());
    long base = from.offset() - known;
    int readBytes = Math.max(READ_BYTES, maxBytes);
    ByteBuffer bytes = bytes(base, readBytes);
    if (bytes.limit() <= known || checksum(bytes.slice(0, known)) != from.tail()) {
      return Lines.noneAt(from);
    }
    List<Lines.Line> lines =
        new LineFormat(bytes(0, LineFormat.HEAD_BYTES), path.toString())
            .split(bytes.position(known), base, isFinished && bytes.limit() < readBytes, MAX_LINES);
    int fitting =
        (int) lines.stream().takeWhile(it -> it.end() - from.offset() < maxBytes).count() + 1;
    boolean isCut = fitting < lines.size();
    if (isCut) {
      lines = lines.subList(0, fitting);
      bytes.position((int) (lines.getLast().end() - base));
    }
    int end = bytes.position();
    int checked = Math.min(CHECKED_BYTES, end);
    return new Lines(
        lines,
        new Place(
            base + end,
            base == 0 ? checksum(bytes.slice(0, checked)) : from.head(),
            checksum(bytes.slice(end - checked, checked)),
            from.firstLines().size() == from.lastLines().size()
                ? firstOf(from.firstLines(), lines)
                : from.firstLines(),
            lastOf(from.lastLines(), lines)),
        isCut || lines.size() == MAX_LINES || bytes.limit() == readBytes);
  }

  private static List<Integer> firstOf(List<Integer> before, List<Lines.Line> lines) {
    return Stream.concat(before.stream(), lines.stream().map(it -> checksum(it.text())))
        .limit(KEPT_LINES)
        .toList();
  }

  private static List<Integer> lastOf(List<Integer> before, List<Lines.Line> lines) {
    List<Integer> all = new ArrayList<>(before);
    last(lines).forEach(line -> all.add(checksum(line.text())));
    return List.copyOf(last(all));
  }

  private static <T> List<T> last(List<T> all) {
    return all.subList(Math.max(0, all.size() - KEPT_LINES), all.size());
  }

  /**
   * Finds a place after an edit; empty if this is another text.
   *
   * @return the new place, and the lines that were put before the old first ones
   */
  Optional<Lines> find(Place old) throws IOException {
    if (!old.isTelling() || old.lastLines().isEmpty()) {
      return Optional.empty();
    }
    Alignment alignment = new Alignment(old.lastLines());
    for (Lines lines = read(Place.START, true);
        !lines.isEmpty();
        lines = read(lines.next(), true)) {
      lines.all().forEach(line -> alignment.add(checksum(line.text()), line.end()));
    }
    // The bytes before an unmoved place tell more than lines that may also occur earlier.
    long end =
        size() >= old.offset() && checksumBefore(old.offset()) == old.tail()
            ? old.offset()
            : alignment.end();
    return end == 0
        ? Optional.empty()
        : Optional.of(
            new Lines(
                newFirstLines(old, end),
                placeAt(end, end == old.offset() ? old.lastLines() : alignment.lines()),
                false));
  }

  /** None if the old first lines are gone, as when a log is cut from its start. */
  private List<Lines.Line> newFirstLines(Place old, long end) throws IOException {
    List<Lines.Line> lines =
        read(Place.START, true).all().stream().filter(it -> it.end() <= end).toList();
    Predicate<Lines.Line> isOld = it -> old.firstLines().contains(checksum(it.text()));
    for (int i = 0; i < lines.size(); i++) {
      if (isOld.test(lines.get(i))
          && (i == 0 || i + 1 == lines.size() || isOld.test(lines.get(i + 1)))) {
        return lines.subList(0, i);
      }
    }
    return List.of();
  }

  private int checksumBefore(long offset) throws IOException {
    int length = (int) Math.min(CHECKED_BYTES, offset);
    return checksum(bytes(offset - length, length));
  }

  private ByteBuffer bytes(long offset, int atMost) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(size() - offset, 0, atMost));
    int read = 0;
    while (bytes.hasRemaining() && read >= 0) {
      read = channel.read(bytes, origin + offset + bytes.position());
    }
    return bytes.flip();
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
