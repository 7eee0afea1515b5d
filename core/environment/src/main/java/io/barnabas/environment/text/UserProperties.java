package io.barnabas.environment.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Parses Java properties. Names and values are trimmed, and the last duplicate of a name wins. */
public final class UserProperties {
  private UserProperties() {}

  /**
   * One setting as written in the file.
   *
   * @param value untrimmed, because whitespace matters in a few settings, such as separators
   * @param line the 1-based line on which the setting starts
   */
  public record Entry(String name, String value, int line) {
    @Override
    public String toString() {
      return name + " in line " + line;
    }
  }

  /** The entries of a file, in its order. Placeholders are left to {@link ConfigProviders}. */
  public static Map<String, String> read(Path file) throws UserTextException {
    return parse(UserText.readLenient(file), file.toString());
  }

  /** Like {@link #read}, for a string. Error messages refer to the text as {@code source}. */
  public static Map<String, String> parse(String text, String source) throws UserTextException {
    Map<String, String> values = new LinkedHashMap<>();
    entries(text, source).forEach(entry -> values.put(entry.name(), UserText.strip(entry.value())));
    return Collections.unmodifiableMap(values);
  }

  /** All entries of a file, repeated names included. */
  public static List<Entry> entries(Path file) throws UserTextException {
    return entries(UserText.readLenient(file), file.toString());
  }

  private static List<Entry> entries(String text, String source) throws UserTextException {
    List<Entry> entries = new ArrayList<>();
    List<String> lines = UserText.normalize(text).lines().toList();
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      String start = UserText.strip(lines.get(first));
      if (start.isEmpty() || start.startsWith("#") || start.startsWith("!")) {
        continue;
      }
      while (next < lines.size() && isContinued(lines.get(next - 1))) {
        next++;
      }
      String entry = String.join("\n", lines.subList(first, next));
      load(entry.substring(entry.indexOf(start)), source, first + 1)
          .forEach(
              (name, value) ->
                  entries.add(new Entry(UserText.strip((String) name), (String) value, first + 1)));
    }
    return entries;
  }

  private static boolean isContinued(String line) {
    int start = line.length();
    while (start > 0 && line.charAt(start - 1) == '\\') {
      start--;
    }
    return (line.length() - start) % 2 == 1;
  }

  private static Properties load(String entry, String source, int line) throws UserTextException {
    if (entry.indexOf('\0') >= 0) {
      throw new UserTextException(source, line, "a NUL byte; save the whole file as UTF-8 text");
    }
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(entry));
    } catch (IOException | IllegalArgumentException e) {
      throw new UserTextException(
          source, line, "Malformed \\uxxxx encoding; write a backslash as \\\\, or use / in paths");
    }
    return properties;
  }
}
