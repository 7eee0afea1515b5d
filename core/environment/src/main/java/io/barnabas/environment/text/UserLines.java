package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream line by line, decoded as by {@link UserText#decode}. Never waits for input beyond
 * the current line, so it works interactively.
 */
public final class UserLines {
  private static final int BUFFER_CHARS = 1 << 16;
  private static final int HEAD_BYTES = 4;

  /** Stands for malformed input: no decoder yields a lone surrogate. */
  private static final char MALFORMED = 0xDFFF;

  private final BufferedInputStream in;
  private final String source;
  private @Nullable BufferedReader reader;
  private int number;

  /** Creates a reader. Error messages refer to the stream as {@code source}. */
  public UserLines(InputStream in, String source) {
    this.in = new BufferedInputStream(in);
    this.source = source;
  }

  /**
   * Returns the next line without its terminator, or null at the end of the stream.
   *
   * @throws UserTextException if the line is not valid Unicode
   */
  public @Nullable String next() throws IOException {
    if (reader == null) {
      reader = open();
    }
    String line = reader.readLine();
    number++;
    if (line != null
        && line.indexOf(MALFORMED) >= 0
        && line.codePoints().anyMatch(c -> c == MALFORMED)) {
      throw UserText.wrongEncoding(source, number, UTF_8);
    }
    return line;
  }

  /** The 1-based number of the last line returned. */
  public int number() {
    return number;
  }

  /** Whether more input has arrived already. */
  public boolean ready() throws IOException {
    return reader != null && reader.ready();
  }

  private BufferedReader open() throws IOException {
    byte[] head = new byte[HEAD_BYTES];
    int length = 0;
    in.mark(HEAD_BYTES);
    while (length < HEAD_BYTES && (length == 0 || head[length - 1] != '\n' || in.available() > 0)) {
      int next = in.read();
      if (next < 0) {
        return decoding(new ByteArrayInputStream(head, 0, length), Arrays.copyOf(head, length));
      }
      head[length++] = (byte) next;
    }
    in.reset();
    return decoding(in, Arrays.copyOf(head, length));
  }

  private static BufferedReader decoding(InputStream bytes, byte[] head) throws IOException {
    Encoding encoding = Encoding.detect(head);
    bytes.skipNBytes(encoding.markBytes());
    CharsetDecoder decoder =
        encoding
            .charset()
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(MALFORMED));
    return new BufferedReader(new InputStreamReader(bytes, decoder), BUFFER_CHARS);
  }
}
