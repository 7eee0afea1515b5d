package io.barnabas.console.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Redacts secrets in text from other systems, such as a stack trace.
 *
 * @param known secrets to redact wherever they occur; other secrets are found only in a URL or
 *     after a name such as {@code password}
 */
public record Secrets(List<String> known) {
  public static final Secrets NONE = new Secrets(List.of());

  private static final String HIDDEN = "[hidden]";
  private static final String WORDS =
      "passw(?:or)?d|passphrase|pwd|secret|token|credentials?|(?:api|access|private|account)[._-]?key";
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?i)" + WORDS + "|jaas|authorization|user\\.info|headers|[._-](?:key|pass)$");
  private static final List<Pattern> IN_TEXT =
      List.of(
          Pattern.compile(
              "(?i)(?:" + WORDS + ")[\"']?\\s{0,3}[=:]\\s{0,3}(\"[^\"]*\"|'[^']*'|[^\\s&;]+)"),
          Pattern.compile("://[^\\s/:@]{0,256}:([^\\s/]{1,256})@"),
          Pattern.compile("(?i)jdbc:oracle:\\w+:[^\\s/]{1,256}/([^\\s@]{1,256})@"));

  /**
   * Collects the secrets in the settings: whole values whose names suggest a secret, and secrets
   * embedded in values.
   */
  public static Secrets among(Map<String, String> settings) {
    List<String> known = new ArrayList<>();
    settings.forEach(
        (name, value) -> {
          if (SECRET_NAME.matcher(name).find()) {
            known.add(value);
          }
          IN_TEXT.forEach(
              pattern ->
                  pattern
                      .matcher(value)
                      .results()
                      .forEach(it -> known.add(it.group(1).replaceAll("^[\"']|[\"']$", ""))));
        });
    return new Secrets(
        known.stream()
            .filter(it -> !it.isBlank())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList());
  }

  public String hiddenIn(String text) {
    String hidden =
        known.isEmpty()
            ? text
            : text.replaceAll(
                known.stream().map(Pattern::quote).collect(Collectors.joining("|")), HIDDEN);
    for (Pattern pattern : IN_TEXT) {
      hidden =
          pattern
              .matcher(hidden)
              .replaceAll(
                  it ->
                      Matcher.quoteReplacement(
                          it.group().substring(0, it.start(1) - it.start())
                              + HIDDEN
                              + it.group().substring(it.end(1) - it.start())));
    }
    return hidden;
  }
}
