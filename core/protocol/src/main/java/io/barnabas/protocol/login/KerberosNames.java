package io.barnabas.protocol.login;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes users' names of Kerberos principals, by the rules of {@code
 * sasl.kerberos.principal.to.local.rules}. They have the form of MIT's {@code auth_to_local}:
 * {@code RULE:[parts:format](filter)s/old/new/g/L}, or {@code DEFAULT} for the first part of a name
 * in our own realm. The first that fits counts.
 */
public final class KerberosNames {
  private static final Pattern RULE =
      Pattern.compile(
          "RULE:\\[(?<parts>\\d):(?<format>[^]]*)]"
              + "(?:\\((?<filter>[^)]*)\\))?"
              + "(?:s/(?<old>[^/]*)/(?<new>[^/]*)/(?<all>g)?)?"
              + "/?(?<case>[LU]?)");
  private static final Pattern PRINCIPAL = Pattern.compile("[^/@]+(?:/[^/@]*)?@[^/@]+");
  private static final Pattern PART = Pattern.compile("\\$(\\d+)");

  private final List<Rule> rules;

  /** Gets the realm and then the parts of a name; gives nothing where it does not fit. */
  private interface Rule {
    Optional<String> apply(List<String> parts);
  }

  /**
   * Reads rules with commas between them.
   *
   * @throws IllegalArgumentException if one is wrong
   */
  public KerberosNames(String text, String ownRealm) {
    Rule own =
        parts -> Optional.of(parts.get(1)).filter(ignored -> parts.getFirst().equals(ownRealm));
    rules =
        Arrays.stream(text.split(",", -1))
            .map(String::strip)
            .map(rule -> rule.equals("DEFAULT") ? own : ruleOf(rule))
            .toList();
  }

  private static Rule ruleOf(String text) {
    Matcher rule = RULE.matcher(text);
    if (!rule.matches()) {
      throw new IllegalArgumentException("Not a rule: " + text);
    }
    int count = Integer.parseInt(rule.group("parts"));
    String format = rule.group("format");
    if (PART.matcher(format).results().anyMatch(part -> Integer.parseInt(part.group(1)) > count)) {
      throw new IllegalArgumentException(text + " names a part that it does not have");
    }
    Pattern filter = Pattern.compile(Objects.requireNonNullElse(rule.group("filter"), ".*"));
    Function<String, String> change = replacing(rule).andThen(letterCase(rule.group("case")));
    return parts ->
        parts.size() == count + 1
            ? Optional.of(filled(format, parts)).filter(filter.asMatchPredicate()).map(change)
            : Optional.empty();
  }

  private static String filled(String format, List<String> parts) {
    return PART.matcher(format)
        .replaceAll(part -> Matcher.quoteReplacement(parts.get(Integer.parseInt(part.group(1)))));
  }

  private static UnaryOperator<String> replacing(Matcher rule) {
    if (rule.group("old") == null) {
      return name -> name;
    }
    Pattern old = Pattern.compile(rule.group("old"));
    String replacement = rule.group("new");
    return rule.group("all") == null
        ? name -> old.matcher(name).replaceFirst(replacement)
        : name -> old.matcher(name).replaceAll(replacement);
  }

  private static UnaryOperator<String> letterCase(String letter) {
    return switch (letter) {
      case "L" -> name -> name.toLowerCase(Locale.ROOT);
      case "U" -> name -> name.toUpperCase(Locale.ROOT);
      default -> name -> name;
    };
  }

  /** The user's name; empty where no rule fits, or the first that does leaves a host or realm. */
  public Optional<String> nameOf(String principal) {
    if (!PRINCIPAL.matcher(principal).matches()) {
      return Optional.empty();
    }
    List<String> parts = new ArrayList<>(List.of(principal.split("[/@]", -1)));
    parts.addFirst(parts.removeLast());
    return rules.stream()
        .flatMap(rule -> rule.apply(parts).stream())
        .findFirst()
        .filter(name -> !name.contains("/") && !name.contains("@"));
  }
}
