package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;

/**
 * The Unicode encoding of a text.
 *
 * @param markBytes the length of the byte order mark; 0 without one
 */
public record Encoding(Charset charset, int markBytes) {
  /** UTF-32LE precedes UTF-16LE, whose mark is a prefix of its own. */
  private static final List<Charset> MARKED =
      List.of(UTF_8, Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

  /**
   * Detects the encoding from a byte order mark or UTF-16's zero bytes in the first four bytes.
   * Defaults to UTF-8.
   */
  public static Encoding detect(byte[] head) {
    for (Charset charset : MARKED) {
      byte[] mark = "\uFEFF".getBytes(charset);
      if (Arrays.equals(head, 0, Math.min(head.length, mark.length), mark, 0, mark.length)) {
        return new Encoding(charset, mark.length);
      }
    }
    if (head.length >= 4 && head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0) {
      return new Encoding(UTF_16LE, 0);
    }
    if (head.length >= 4 && head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0) {
      return new Encoding(UTF_16BE, 0);
    }
    return new Encoding(UTF_8, 0);
  }
}
