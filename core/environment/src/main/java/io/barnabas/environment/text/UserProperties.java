package io.barnabas.environment.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@link Properties}, in the file's order. Names and values are trimmed, and the last
 * duplicate of a name wins. Placeholders are left to {@link ConfigProviders}.
 */
public final class UserProperties {
  private UserProperties() {}

  public static Map<String, String> read(Path file) throws UserTextException {
    return parse(textOf(file), file.toString());
  }

  public static String textOf(Path file) throws UserTextException {
    return decode(UserText.bytes(file), file.toString());
  }

  /**
   * Kafka reads every line as Latin-1, so a line that is not UTF-8 keeps that meaning. The JDK's
   * resource bundles decide for the whole file, and would garble UTF-8 values after a GBK comment.
   */
  public static String decode(byte[] bytes, String source) throws UserTextException {
    if (!UserText.charsetOf(bytes, source).equals(UTF_8)) {
      return UserText.decode(bytes, source, null);
    }
    String latin1 = new String(bytes, ISO_8859_1).replaceFirst("^\\xEF\\xBB\\xBF", "");
    return UserText.normalize(
        Pattern.compile("[^\r\n]+")
            .matcher(latin1)
            .replaceAll(line -> Matcher.quoteReplacement(asUtf8IfValid(line.group()))));
  }

  private static String asUtf8IfValid(String latin1) {
    byte[] bytes = latin1.getBytes(ISO_8859_1);
    String utf8 = new String(bytes, UTF_8);
    return Arrays.equals(utf8.getBytes(UTF_8), bytes) ? utf8 : latin1;
  }

  /** Like {@link #read}, for a string. Error messages refer to the text as {@code source}. */
  public static Map<String, String> parse(String text, String source) throws UserTextException {
    Map<String, String> values = parseUntrimmed(text, source);
    values.replaceAll((name, value) -> UserText.strip(value));
    return Collections.unmodifiableMap(values);
  }

  /** Keeps the blanks around values, which matter in a few settings, such as separators. */
  public static Map<String, String> parseUntrimmed(String text, String source)
      throws UserTextException {
    // Properties would take a no-break space, pasted from a web page, for a name.
    String lines = UserText.normalize(text).replaceAll("(?md)^[\\h\\u200B\\x00]+", "");
    refuse("\\x00", lines, source, "a NUL byte; save the whole file as UTF-8 text");
    Map<String, String> values = new LinkedHashMap<>();
    try {
      new Properties() {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // only this call sees it
        public @Nullable Object put(Object name, Object value) {
          return values.put(UserText.strip((String) name), (String) value);
        }
      }.load(new StringReader(lines));
    } catch (IOException | IllegalArgumentException e) {
      String problem = "Malformed \\uxxxx encoding; write a backslash as \\\\, or use / in paths";
      refuse("(?<!\\\\)(\\\\\\\\)*\\\\u(?!\\p{XDigit}{4})", lines, source, problem);
      throw new UserTextException(source, problem);
    }
    return values;
  }

  /** Throws for the first line that has a match and is not a comment. */
  private static void refuse(String regex, String text, String source, String problem)
      throws UserTextException {
    Matcher found = Pattern.compile("(?md)^(?![#!]).*?" + regex).matcher(text);
    if (found.find()) {
      throw new UserTextException(
          source, (int) text.substring(0, found.end()).lines().count(), problem);
    }
  }
}
