package io.barnabas.cli.ship;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Splits a file's bytes into lines. UTF-16 and UTF-32 with a byte order mark are converted to
 * UTF-8; other bytes are unchanged.
 */
final class LineFormat {
  static final int HEAD_BYTES = 64 << 10;

  private final Charset charset;
  private final int markBytes;
  private final int unitBytes;
  private final ByteOrder order;

  /**
   * Whether a lone CR ends a line. In a file with line feeds it is just text, such as a progress
   * bar's output.
   */
  private final boolean endsAtReturn;

  /**
   * @param head the file's first bytes
   */
  LineFormat(ByteBuffer head, String file) throws UserTextException {
    byte[] start = new byte[head.limit()];
    head.get(0, start);
    charset = UserText.charsetOf(start, file);
    byte[] mark = "\uFEFF".getBytes(charset);
    markBytes = Arrays.equals(Arrays.copyOf(start, mark.length), mark) ? mark.length : 0;
    byte[] feed = "\n".getBytes(charset);
    unitBytes = feed.length;
    order = feed[0] == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    endsAtReturn =
        IntStream.range(0, head.limit() / unitBytes)
            .noneMatch(index -> unit(head, index * unitBytes) == '\n');
  }

  /**
   * Returns the lines from the buffer's position, and advances the position past the last line.
   *
   * @param base the file offset of the buffer's first byte
   * @param isAll whether to include a final line that has no terminator
   */
  List<Lines.Line> split(ByteBuffer bytes, long base, boolean isAll, int maxLines) {
    List<Lines.Line> lines = new ArrayList<>();
    int start = firstLine(bytes, base);
    for (int at = start; at + unitBytes <= bytes.limit() && lines.size() < maxLines; ) {
      int unit = unit(bytes, at);
      int ending = unit == '\n' || unit == '\r' ? endingBytes(bytes, at, isAll) : 0;
      if (ending > 0 || at - start >= LineFile.MAX_LINE_BYTES) {
        int end = ending > 0 ? at : characterStart(bytes, at);
        lines.add(line(bytes, start, end, ending, base));
        start = bytes.position();
        at = start;
      } else {
        at = skipText(bytes, at + unitBytes, start + LineFile.MAX_LINE_BYTES);
      }
    }
    int rest = (bytes.limit() - start) / unitBytes * unitBytes;
    if (isAll && rest > 0 && lines.size() < maxLines) {
      lines.add(line(bytes, start, start + rest, 0, base));
    }
    return lines;
  }

  /** Skips bytes that can't end a line, in a loop that is small enough to be compiled early. */
  private int skipText(ByteBuffer bytes, int from, int to) {
    int end = unitBytes == 1 ? Math.min(to, bytes.limit()) : from;
    int at = from;
    while (at < end && (bytes.get(at) & 0xff) > '\r') {
      at++;
    }
    return at;
  }

  /**
   * Returns the start of the first line. Skips a byte order mark, or the terminator of a line that
   * was already shipped without it.
   */
  private int firstLine(ByteBuffer bytes, long base) {
    long offset = base + bytes.position();
    if (offset == 0) {
      return markBytes;
    }
    int start = bytes.position() + Math.floorMod(-offset, unitBytes);
    return start
        + switch (unit(bytes, start - unitBytes)) {
          case '\n' -> 0;
          case '\r' -> unit(bytes, start) == '\n' ? unitBytes : 0;
          default -> endingBytes(bytes, start, true);
        };
  }

  private int endingBytes(ByteBuffer bytes, int at, boolean isAll) {
    if (unit(bytes, at) != '\r') {
      return unit(bytes, at) == '\n' ? unitBytes : 0;
    }
    int next = unit(bytes, at + unitBytes);
    if (next == '\n') {
      return 2 * unitBytes;
    }
    return endsAtReturn || (isAll && next < 0) ? unitBytes : 0;
  }

  private int characterStart(ByteBuffer bytes, int at) {
    if (unitBytes == 2 && Character.isLowSurrogate((char) unit(bytes, at))) {
      return at - 2;
    }
    int start = at;
    while (unitBytes == 1 && at - start < 3 && (unit(bytes, start) & 0xc0) == 0x80) {
      start--;
    }
    return start;
  }

  private Lines.Line line(ByteBuffer bytes, int start, int end, int ending, long base) {
    ByteBuffer text = bytes.slice(start, end - start);
    bytes.position(end + ending);
    return new Lines.Line(
        unitBytes == 1 ? text : UTF_8.encode(charset.decode(text)), base + end + ending);
  }

  /** Returns the code unit at a position, or -1 past the end. */
  private int unit(ByteBuffer bytes, int at) {
    if (at + unitBytes > bytes.limit()) {
      return -1;
    }
    return switch (unitBytes) {
      case 1 -> bytes.get(at) & 0xff;
      case 2 -> bytes.order(order).getChar(at);
      default -> bytes.order(order).getInt(at);
    };
  }
}
