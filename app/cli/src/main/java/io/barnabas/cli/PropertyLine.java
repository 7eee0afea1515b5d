package io.barnabas.cli;

import java.util.stream.Collectors;

/** Formats one line of a properties file in ASCII, escaped so that it parses back unchanged. */
public final class PropertyLine {
  private PropertyLine() {}

  public static String of(String name, String value) {
    return escaped(name, "\\ :=#!") + "=" + escaped(value, "\\") + "\n";
  }

  private static String escaped(String text, String special) {
    return text.chars()
        .mapToObj(
            c ->
                c < ' ' || c > '~'
                    ? "\\u%04x".formatted(c)
                    : (special.indexOf(c) < 0 ? "" : "\\") + (char) c)
        .collect(Collectors.joining());
  }
}
