package io.barnabas.cli.front;

import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps secrets out of a report. It learns them from the settings, and then hides them in all other
 * text too.
 */
final class Redaction {
  static final String HIDDEN = "[hidden]";

  /** A shorter secret would match ordinary words. */
  private static final int MIN_CHARS = 4;

  private static final Pattern QUOTED_SECRET =
      Pattern.compile(
          "(?i)(?:password|secret|user_[^\\s=]*|token)\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\\s;&]+))");
  private static final Pattern IN_URL =
      Pattern.compile("(?<=://)[^/\\s@]+(?=@)|(?<=[?&;][\\w.-]{1,40}=)[^&;\\s]+");

  /** The JVM prints the options of its environment, which often hold a keystore's password. */
  private static final Pattern IN_LOG =
      Pattern.compile("(?i)(?<=Picked up \\w{1,20}OPTIONS: ).+|(?<=password=|secret=)[^\\s,;]+");

  private final Set<String> secrets =
      new TreeSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  /** Returns the value to show. That of an unknown setting may be a plugin's secret. */
  String setting(String name, String value) {
    ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
    if (key != null && !key.isSensitive()) {
      return value;
    }
    if (key != null || name.matches("(?i).*(password|secret|token|key|credential).*")) {
      secrets.add(value.strip());
    }
    QUOTED_SECRET
        .matcher(value)
        .results()
        .forEach(
            it ->
                IntStream.rangeClosed(1, 3)
                    .mapToObj(it::group)
                    .filter(Objects::nonNull)
                    .forEach(secrets::add));
    return HIDDEN;
  }

  /** Hides the known secrets, what looks like one, and the credentials and query values of URLs. */
  String text(String text) {
    String clean = text;
    for (String secret : secrets) {
      clean = secret.length() < MIN_CHARS ? clean : clean.replace(secret, HIDDEN);
    }
    return clean
        .lines()
        .map(it -> it.contains("://") ? IN_URL.matcher(it).replaceAll(HIDDEN) : it)
        .map(it -> IN_LOG.matcher(it).replaceAll(HIDDEN))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
