package io.barnabas.remotelog.catalog;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * A range of offsets in a catalog: one remote segment, or a page that lists many.
 *
 * @param endOffset exclusive
 * @param maxTimestampMs the largest record timestamp, or the upload time if no record has a
 *     timestamp
 * @param indexBytes the size of the manifest's frame, or of the page
 */
public record Extent(
    Kind kind,
    Attempt attempt,
    long baseOffset,
    long endOffset,
    long sizeBytes,
    long maxTimestampMs,
    int indexBytes) {
  public static final int BYTES = 53;
  public static final int PAGE_SEGMENTS = 256;

  /** Whether an extent is a whole segment, a truncated segment or a page. */
  public enum Kind {
    SEGMENT('S'),
    /** A segment whose diverged end was truncated. Its producer snapshot is no longer valid. */
    TRUNCATED('T'),
    PAGE('P');

    private final char code;

    Kind(char code) {
      this.code = code;
    }

    private static Kind of(byte code) {
      return Stream.of(values()).filter(it -> it.code == code).findFirst().orElseThrow();
    }
  }

  public boolean isPage() {
    return kind == Kind.PAGE;
  }

  /** A truncated extent gets size 0, so that its dropped bytes do not trigger size retention. */
  Extent truncatedTo(long offset) {
    return endOffset <= offset
        ? this
        : new Extent(Kind.TRUNCATED, attempt, baseOffset, offset, 0, maxTimestampMs, indexBytes);
  }

  public static long sizeOf(List<Extent> extents) {
    return extents.stream().mapToLong(Extent::sizeBytes).sum();
  }

  static long maxTimestampOf(List<Extent> extents) {
    return extents.stream().mapToLong(Extent::maxTimestampMs).max().orElse(-1);
  }

  static void write(ByteBuffer out, List<Extent> extents) {
    Frame.putList(
        out,
        extents,
        it -> {
          out.put((byte) it.kind.code).putLong(it.attempt.number()).putLong(it.attempt.id());
          out.putLong(it.baseOffset).putLong(it.endOffset).putLong(it.sizeBytes);
          out.putLong(it.maxTimestampMs).putInt(it.indexBytes);
        });
  }

  public static List<Extent> decodePage(String name, ByteBuffer bytes) {
    return read(Frame.read(name, bytes));
  }

  static List<Extent> read(ByteBuffer in) {
    return Frame.getList(
        in,
        () ->
            new Extent(
                Kind.of(in.get()),
                new Attempt(in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt()));
  }
}
