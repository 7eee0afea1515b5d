package io.barnabas.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the settings that a test sets. */
final class SettingUses {
  /** A comment, a character, a text block or a string. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\\n]*|/\\*.*?\\*/|'\\\\?.'|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"",
          Pattern.DOTALL);

  /** {@code name=value}, a table's cell, or a whole string, perhaps with its value after it. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?:(?<![\\w.\\\\-])|(?<=\\\\n))([a-z][\\w.-]*+)(?:=(?=([^\\s\"\\\\]*))|\\s*[|,]|(?<=\"[\\w.-]{1,200})\"(?:,\\s*\"([^\"]*)\")?)");

  /** Matches the start of a string assertion and any preceding string arguments. */
  private static final Pattern EXPECTATION =
      Pattern.compile(
          "\\b(contains|doesNot|hasMessage|hasStackTrace|isEqualTo|startsWith)\\w*\\((\\s*\"[^\"]*\",)*\\s*$");

  private static final Pattern LISTENER_PREFIX =
      Pattern.compile("^listener\\.name\\.[^.]+\\.((plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?");

  /** How many characters around a string literal are searched for its assertion or value. */
  private static final int NEAR_CHARS = 200;

  private SettingUses() {}

  /** The value is empty where the test computes it. */
  record Use(String name, String value) {
    boolean changes(ConfigKey key) {
      return name.equals(key.name()) && (value.isEmpty() || !value.equals(key.defaultValue()));
    }
  }

  /**
   * The path is relative to the repository root. Tests of config parsing are skipped, because they
   * don't show a setting's effect.
   */
  static List<Use> in(Path file, String text) {
    String name = file.getFileName().toString();
    if (file.startsWith("core/config") || (file.startsWith("core") && name.contains("Config"))) {
      return List.of();
    }
    return name.endsWith(".java") ? inJava(text) : inScript(text);
  }

  private static List<Use> inScript(String script) {
    return script
        .lines()
        .filter(line -> line.startsWith("with "))
        .flatMap(line -> between(line, 0, line.length()).stream())
        .toList();
  }

  private static List<Use> inJava(String source) {
    List<Use> uses = new ArrayList<>();
    for (Matcher token = TOKEN.matcher(source); token.find(); ) {
      if (source.charAt(token.start()) == '"') {
        List<Use> found = between(source, token.start(), token.end());
        if (!found.isEmpty() && !isExpected(source, token.start())) {
          uses.addAll(found);
        }
      }
    }
    return uses;
  }

  private static boolean isExpected(String source, int stringStart) {
    int statementStart =
        Math.max(source.lastIndexOf(';', stringStart) + 1, stringStart - NEAR_CHARS);
    return EXPECTATION.matcher(source).region(statementStart, stringStart).find();
  }

  /** Finds setting names between two indexes. A value may follow in the next string literal. */
  private static List<Use> between(String text, int from, int to) {
    List<Use> uses = new ArrayList<>();
    Matcher setting = SETTING.matcher(text).region(from, Math.min(text.length(), to + NEAR_CHARS));
    while (setting.find() && setting.start() < to) {
      String value = setting.group(2) == null ? setting.group(3) : setting.group(2);
      String name = LISTENER_PREFIX.matcher(setting.group(1)).replaceFirst("");
      uses.add(new Use(name, value == null ? "" : value));
    }
    return uses;
  }
}
