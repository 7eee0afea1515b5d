package io.barnabas.metadata.mirror;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.ExpressionSize;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Selects topics or groups by lists of names and RE2 patterns. An entry that is a valid topic name
 * matches literally: {@code a.b} does not match {@code a-b}.
 */
public final class NameFilter implements Predicate<String> {
  /** The maximum number of RE2 instructions for all patterns in one list. */
  private static final int MAX_SIZE = 5_000;

  private final Entries included;
  private final Entries excluded;

  /** Throws {@link RefusedException} for a bad pattern. */
  public NameFilter(Collection<String> include, Collection<String> exclude) {
    included = Entries.of(include);
    excluded = Entries.of(exclude);
  }

  @Override
  public boolean test(String name) {
    return included.match(name) && !excluded.match(name);
  }

  /** Returns the names that are included literally and not excluded. */
  public List<String> names() {
    return included.names.stream().filter(this).toList();
  }

  /**
   * Like {@link #names}, plus literals that are not valid topic names: entries without a wildcard,
   * or quoted between {@code \\Q} and {@code \\E}.
   */
  public List<String> literals() {
    return included.literals.stream().filter(this).toList();
  }

  /** Whether more than {@link #literals} may match. */
  public boolean hasWildcards() {
    return included.hasWildcards;
  }

  /** Whether more than {@link #names} may match. */
  public boolean hasPatterns() {
    return !included.patterns.isEmpty();
  }

  static boolean isName(String entry) {
    return entry
        .chars()
        .allMatch(it -> (it < 128 && Character.isLetterOrDigit(it)) || "._-".indexOf(it) >= 0);
  }

  private static Optional<String> literalOf(String entry) {
    if (entry.startsWith("\\Q") && entry.indexOf("\\E") == entry.length() - 2) {
      return Optional.of(entry.substring(2, entry.length() - 2));
    }
    return Optional.of(entry)
        .filter(it -> !it.endsWith("$") && it.chars().noneMatch(c -> "*+?[(|{\\^".indexOf(c) >= 0));
  }

  private record Entries(
      Set<String> names, Set<String> literals, List<Pattern> patterns, boolean hasWildcards) {
    static Entries of(Collection<String> texts) {
      List<String> literals = texts.stream().flatMap(it -> literalOf(it).stream()).toList();
      var entries =
          new Entries(
              new TreeSet<>(),
              new TreeSet<>(literals),
              new ArrayList<>(),
              literals.size() < texts.size());
      long size = 0;
      for (String text : texts) {
        if (isName(text)) {
          entries.names.add(text);
          continue;
        }
        size += ExpressionSize.estimate(text);
        if (size > MAX_SIZE) {
          throw invalid(text, "the list's patterns are too large");
        }
        try {
          entries.patterns.add(Pattern.compile(text));
        } catch (PatternSyntaxException e) {
          throw invalid(text, e.getDescription());
        }
      }
      return entries;
    }

    boolean match(String name) {
      return literals.contains(name) || patterns.stream().anyMatch(it -> it.matches(name));
    }
  }

  private static RefusedException invalid(String text, String why) {
    return new RefusedException(
        ErrorCode.INVALID_CONFIG,
        "Invalid regular expression ("
            + why
            + "): "
            + text
            + (text.startsWith("*") ? ". To match any characters, write .* instead of *" : ""));
  }
}
