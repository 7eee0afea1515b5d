package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads text with the JDK's decoders: UTF-8, or the encoding that a byte order mark names. Other
 * encodings are refused with file and line, never guessed or replaced with U+FFFD.
 */
public final class UserText {
  private static final int MAX_BYTES = 256 << 20;
  private static final int HEAD_BYTES = 4096;

  /** UTF-32LE precedes UTF-16LE, whose mark is a prefix of its own. */
  private static final List<Charset> MARKED =
      List.of(Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

  /** Stands for malformed bytes: no decoder yields a lone surrogate. */
  private static final String MALFORMED = "\uDFFF";

  /** Where a format has comments, which may be in any encoding. */
  public enum Comments {
    /** From {@code #} to the end of the line. */
    SHELL("(?md)(?:^|\\h)(#.*)"),
    /** As in JAAS files and schemas. */
    JAVA(
        "(?s)\"(?:\\\\.|[^\"\n])*+\"|'(?:\\\\.|[^'\n])*+'|(?<![\\w:=])((?://|#)[^\n]*|/\\*.*?\\*/)"),
    /** Only Base64 and its labels count. */
    PEM("(.+)");

    /** Captures a comment, and skips text in which none can begin. */
    private final String regex;

    Comments(String regex) {
      this.regex = regex;
    }
  }

  private UserText() {}

  /** Reads data such as JSON or CSV. The result has LF line endings and no byte order marks. */
  public static String read(Path file) throws UserTextException {
    return decode(bytes(file), file.toString(), null);
  }

  /** Like {@link #read(Path)}. Malformed bytes in a comment become question marks. */
  public static String read(Path file, Comments comments) throws UserTextException {
    return decode(bytes(file), file.toString(), comments);
  }

  /** Like {@link #read}, for bytes. Error messages refer to the text as {@code source}. */
  public static String decode(byte[] bytes, String source, @Nullable Comments comments)
      throws UserTextException {
    String text = normalize(marking(bytes, source));
    if (comments != null && text.contains(MALFORMED)) {
      text =
          Pattern.compile(comments.regex)
              .matcher(text)
              .replaceAll(
                  it -> it.group(1) == null ? "$0" : Matcher.quoteReplacement(valid(it.group())));
    }
    return checked(text, source, 1);
  }

  /** Reads payloads, of which only a leading byte order mark is removed. */
  public static String readKeepingLineEnds(Path file) throws UserTextException {
    String text = checked(marking(bytes(file), file.toString()), file.toString(), 1);
    return text.replaceFirst("^\uFEFF", "");
  }

  /**
   * Waits for a stream's first character. {@code readLine} returns the lines before a malformed
   * one, and then throws {@link UserTextException}.
   */
  public static LineNumberReader lines(InputStream stream, String source) throws IOException {
    InputStream in = new BufferedInputStream(stream);
    byte[] head = new byte[HEAD_BYTES];
    in.mark(HEAD_BYTES);
    int length = in.read(head);
    in.reset();
    CharsetDecoder decoder = decoder(Arrays.copyOf(head, Math.max(0, length)), source);
    // A terminal reports the end of its input only once.
    var text = new InputStreamReader(length < 0 ? InputStream.nullInputStream() : in, decoder);
    var lines =
        new LineNumberReader(text, 1 << 16) {
          @Override
          public @Nullable String readLine() throws IOException {
            String line = super.readLine();
            return line == null ? null : checked(line, source, getLineNumber());
          }
        };
    lines.mark(1);
    if (lines.read() != '\uFEFF') {
      lines.reset();
    }
    return lines;
  }

  /**
   * Returns the encoding that a text's byte order mark names, or UTF-8.
   *
   * @throws UserTextException for UTF-16 without a mark, which a UTF-8 decoder would accept
   */
  public static Charset charsetOf(byte[] text, String source) throws UserTextException {
    String head = new String(text, 0, Math.min(text.length, HEAD_BYTES), ISO_8859_1);
    Optional<Charset> marked =
        MARKED.stream()
            .filter(it -> head.startsWith(new String("\uFEFF".getBytes(it), ISO_8859_1)))
            .findFirst();
    if (marked.isEmpty() && isWide(head)) {
      throw new UserTextException(
          source, "UTF-16 or UTF-32 without a byte order mark; save it as UTF-8, or with the mark");
    }
    return marked.orElse(UTF_8);
  }

  /**
   * Wide text shows in its first characters or, in other scripts than Latin, in its line ends. A
   * log in UTF-8 may have NULs too, but not beside most line ends, and not always at even offsets.
   */
  private static boolean isWide(String head) {
    long feeds = head.chars().filter(it -> it == '\n').count();
    return head.matches("(?s)(([^\0]\0){2}|(\0[^\0]){2}|[^\0]\0{3}|\0{3}[^\0]).*")
        || Stream.of("\n\0(?!\0\0)", "(?<!\0\0)\0\n")
            .map(end -> Pattern.compile(end).matcher(head).results().toList())
            .anyMatch(
                ends ->
                    ends.size() > feeds / 2 && ends.stream().allMatch(it -> it.start() % 2 == 0));
  }

  /** The bytes of a file or pipe, up to 256 MiB. */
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

  /** Converts line endings to LF. Drops DOS's end of file, and the marks of concatenated files. */
  static String normalize(String text) {
    return text.replaceAll("\r\n?", "\n").replaceAll("(?md)^\uFEFF|\u001A\\z", "");
  }

  private static CharsetDecoder decoder(byte[] head, String source) throws UserTextException {
    return charsetOf(head, source)
        .newDecoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .replaceWith(MALFORMED);
  }

  private static String marking(byte[] bytes, String source) throws UserTextException {
    CharBuffer text = CharBuffer.allocate(bytes.length);
    decoder(bytes, source).decode(ByteBuffer.wrap(bytes), text, true);
    return text.flip().toString();
  }

  /** The JDK's encoder replaces each lone surrogate with a question mark. */
  private static String valid(String text) {
    return new String(text.getBytes(UTF_8), UTF_8);
  }

  private static String checked(String text, String source, int firstLine)
      throws UserTextException {
    if (text.contains(MALFORMED) && !valid(text).equals(text)) {
      long before = text.lines().takeWhile(line -> valid(line).equals(line)).count();
      throw new UserTextException(
          source,
          firstLine + (int) before,
          "the encoding is not UTF-8 (GBK or Latin-1, perhaps); save the file as UTF-8");
    }
    return text;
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
}
