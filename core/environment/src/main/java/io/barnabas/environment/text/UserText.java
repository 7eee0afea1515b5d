package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.StringJoiner;

/**
 * Decodes text as editors, shells and spreadsheets save it: UTF-8, UTF-16 or UTF-32, with any line
 * endings. The result has LF line endings and no byte order marks. Malformed bytes are never
 * replaced with U+FFFD.
 */
public final class UserText {
  /** The largest file that is read. */
  public static final int MAX_BYTES = 256 << 20;

  private static final String DOS_END_OF_FILE = "\u001A";

  private UserText() {}

  /** Reads data such as JSON or CSV. Invalid Unicode fails with an error that names the line. */
  public static String read(Path file) throws UserTextException {
    return decode(bytes(file), file.toString());
  }

  /**
   * Reads a format with comments, such as properties, JAAS or PEM. A line that is not UTF-8 is
   * taken as Latin-1, which is how Kafka reads every line of a properties file.
   */
  public static String readLenient(Path file) throws UserTextException {
    return decodeLenient(bytes(file), file.toString());
  }

  /** Like {@link #read}, for bytes. Error messages refer to the text as {@code source}. */
  public static String decode(byte[] bytes, String source) throws UserTextException {
    return normalize(decodeKeepingLineEnds(bytes, source));
  }

  /** As {@link #decode}, for payloads: only the leading byte order mark is removed. */
  public static String decodeKeepingLineEnds(byte[] bytes, String source) throws UserTextException {
    Encoding encoding = Encoding.detect(bytes);
    Charset charset = encoding.charset();
    ByteBuffer in = ByteBuffer.wrap(bytes).position(encoding.markBytes());
    CharBuffer out = CharBuffer.allocate(bytes.length);
    boolean malformed = charset.newDecoder().decode(in, out, true).isError();
    String text = out.flip().toString();
    if (malformed) {
      throw wrongEncoding(source, (int) (text + ".").lines().count(), charset);
    }
    return text;
  }

  /** Like {@link #readLenient}, for bytes. Error messages refer to the text as {@code source}. */
  public static String decodeLenient(byte[] bytes, String source) throws UserTextException {
    Encoding encoding = Encoding.detect(bytes);
    if (!encoding.charset().equals(UTF_8)) {
      return decode(bytes, source);
    }
    StringJoiner text = new StringJoiner("\n");
    String latin1 = new String(bytes, ISO_8859_1).substring(encoding.markBytes());
    for (String line : normalize(latin1).split("\n", -1)) {
      text.add(asUtf8IfValid(line));
    }
    return normalize(text.toString());
  }

  /** The bytes of a file or pipe, up to {@link #MAX_BYTES}. */
  public static byte[] bytes(Path file) throws UserTextException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      UserTextException unreadable = new UserTextException(file.toString(), describe(e));
      unreadable.initCause(e);
      throw unreadable;
    }
    if (bytes.length > MAX_BYTES) {
      throw new UserTextException(file.toString(), "larger than " + (MAX_BYTES >> 20) + " MiB");
    }
    return bytes;
  }

  /** Removes blanks at both ends, also the no-break and zero-width ones pasted from web pages. */
  public static String strip(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isBlank(text.charAt(start))) {
      start++;
    }
    while (end > start && isBlank(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  static UserTextException wrongEncoding(String source, int line, Charset expected) {
    return new UserTextException(
        source,
        line,
        "the encoding is not " + expected + " (GBK or Latin-1, perhaps); save the file as UTF-8");
  }

  private static boolean isBlank(char c) {
    return c <= ' ' || Character.isSpaceChar(c) || c == '\u200B' || c == '\uFEFF';
  }

  private static String describe(IOException failure) {
    if (failure instanceof NoSuchFileException) {
      return "no such file";
    }
    return failure instanceof AccessDeniedException
        ? "permission denied"
        : "can't be read: " + failure.getMessage();
  }

  private static String asUtf8IfValid(String latin1) {
    try {
      return UTF_8.newDecoder().decode(ISO_8859_1.encode(latin1)).toString();
    } catch (CharacterCodingException e) {
      return latin1;
    }
  }

  /**
   * Normalizes line endings, and strips byte order marks, including those of concatenated files.
   */
  static String normalize(String text) {
    String lines = text.replace("\r\n", "\n").replace('\r', '\n').replace("\n\uFEFF", "\n");
    int start = lines.startsWith("\uFEFF") ? 1 : 0;
    return lines.substring(start, lines.length() - (lines.endsWith(DOS_END_OF_FILE) ? 1 : 0));
  }
}
