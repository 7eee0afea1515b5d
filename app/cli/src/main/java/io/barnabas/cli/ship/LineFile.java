package io.barnabas.cli.ship;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Reads lines from an open file, which stays readable when it is renamed or deleted. */
final class LineFile implements Closeable {
  /** A longer line goes in pieces: brokers take about twice as much by default. */
  static final int MAX_LINE_BYTES = 512 << 10;

  private static final int READ_BYTES = 2 * MAX_LINE_BYTES;
  private static final int MAX_LINES = 20_000;
  private static final int CHECKED_BYTES = 1024;
  private static final int LAST_LINES = 32;

  private final Path path;
  private final FileChannel channel;

  LineFile(Generation file) throws IOException {
    path = file.path();
    channel = file.isPacked() ? unpacked(file.path()) : FileChannel.open(file.path());
  }

  private static FileChannel unpacked(Path packed) throws IOException {
    Path plain = Files.createTempFile("barnabas-ship", "");
    try (InputStream raw = Files.newInputStream(packed);
        InputStream in =
            packed.toString().endsWith(".zip") ? firstEntry(raw) : new GZIPInputStream(raw);
        OutputStream out = Files.newOutputStream(plain)) {
      in.transferTo(out);
      return FileChannel.open(plain);
    } catch (ZipException | EOFException e) {
      throw new IOException(packed + " is not complete; if it stays so, move it away", e);
    } finally {
      Files.delete(plain);
    }
  }

  private static InputStream firstEntry(InputStream raw) throws IOException {
    ZipInputStream zip = new ZipInputStream(raw);
    if (zip.getNextEntry() == null) {
      throw new EOFException("no entry");
    }
    return zip;
  }

  /** Whether the bytes before the place are those that were shipped. */
  boolean holds(Place place) throws IOException {
    return place.offset() > 0
        && channel.size() >= place.offset()
        && checksumBefore(place.offset()) == place.tail();
  }

  /** Whether this is a copy that was made before the last lines were written and shipped. */
  boolean endsBefore(Place place) throws IOException {
    return channel.size() >= CHECKED_BYTES
        && channel.size() < place.offset()
        && checksumBefore(CHECKED_BYTES) == place.head();
  }

  /**
   * The next lines; none if the file has something else before the place.
   *
   * @param isFinished whether nothing is appended any more, so that the last line needs no ending
   */
  Lines read(Place from, boolean isFinished) throws IOException {
    // The bytes before the place come with the same read, so that a truncation can't come between.
    int known = (int) Math.min(CHECKED_BYTES, from.offset());
    long base = from.offset() - known;
    ByteBuffer bytes = bytes(base, READ_BYTES);
    if (bytes.limit() <= known || checksum(bytes.slice(0, known)) != from.tail()) {
      return Lines.noneAt(from);
    }
    List<Lines.Line> lines =
        new LineFormat(bytes(0, LineFormat.HEAD_BYTES), path.toString())
            .split(
                bytes.position(known), base, isFinished && bytes.limit() < READ_BYTES, MAX_LINES);
    int end = bytes.position();
    int checked = Math.min(CHECKED_BYTES, end);
    return new Lines(
        lines,
        new Place(
            base + end,
            base == 0 ? checksum(bytes.slice(0, checked)) : from.head(),
            checksum(bytes.slice(end - checked, checked)),
            lastOf(from.lastLines(), lines),
            from.inode(),
            from.modifiedMs()));
  }

  private static List<Integer> lastOf(List<Integer> before, List<Lines.Line> lines) {
    List<Integer> all = new ArrayList<>(before);
    last(lines).forEach(line -> all.add(checksum(line.text())));
    return List.copyOf(last(all));
  }

  private static <T> List<T> last(List<T> all) {
    return all.subList(Math.max(0, all.size() - LAST_LINES), all.size());
  }

  /** Where a place is after an edit; empty if this is another text. */
  Optional<Place> find(Place old) throws IOException {
    if (holds(old)) {
      return Optional.of(old);
    }
    Alignment alignment = new Alignment(old.lastLines());
    if (!alignment.isTelling()) {
      return Optional.empty();
    }
    for (Lines lines = read(Place.after(0), true);
        !lines.isEmpty();
        lines = read(lines.next(), true)) {
      lines.all().forEach(line -> alignment.add(checksum(line.text()), line.end()));
    }
    long end = alignment.end();
    return end == 0
        ? Optional.empty()
        : Optional.of(
            new Place(
                end,
                checksumBefore(Math.min(end, CHECKED_BYTES)),
                checksumBefore(end),
                alignment.lines(),
                old.inode(),
                old.modifiedMs()));
  }

  private int checksumBefore(long offset) throws IOException {
    int length = (int) Math.min(CHECKED_BYTES, offset);
    return checksum(bytes(offset - length, length));
  }

  private ByteBuffer bytes(long offset, int atMost) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(channel.size() - offset, 0, atMost));
    int read = 0;
    while (bytes.hasRemaining() && read >= 0) {
      read = channel.read(bytes, offset + bytes.position());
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
