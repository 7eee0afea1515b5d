package io.barnabas.schema.json;

import io.barnabas.schema.limit.Budget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An ECMA-262 pattern, run by RE2/J in linear time, or else as a {@link BacktrackingRegex}. A
 * pattern that neither supports is allowed in a schema, but no string passes validation against it.
 */
final class Regex {
  static final int MAX_CHARACTERS = 4096;
  private static final int MAX_SIZE = 2560;
  private static final String SPACE =
      "\\t-\\r \\x{a0}\\x{1680}\\x{2000}-\\x{200a}\\x{2028}\\x{2029}\\x{202f}\\x{205f}\\x{3000}\\x{feff}";
  private static final Pattern REPEAT = Pattern.compile("\\{(\\d{1,9})(?:,(\\d{0,9}))?}");
  private static final Pattern UNICODE =
      Pattern.compile(
          "\\\\u(?:([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})|(\\p{XDigit}{4})|\\{(\\p{XDigit}{1,6})})");
  private static final Pattern IGNORE_CASE = Pattern.compile("\\(\\?[a-zA-Z-]*i");

  private static final Pattern REPEATED_FLAGS = Pattern.compile("\\(\\?[a-zA-Z-]*\\)[{*+?]");

  /** Thrown when a value must be matched against a pattern that can't be run. */
  static final class NotRunnable extends RuntimeException {
    NotRunnable(String pattern) {
      super(
          "the pattern " + pattern + " has an unsupported syntax, or repeats a group too often",
          null,
          false,
          false);
    }
  }

  private final String source;
  private final com.google.re2j.@Nullable Pattern compiled;
  private final @Nullable BacktrackingRegex fallback;
  private final long size;

  Regex(String source) {
    this.source = source;
    String translated = translate(source);
    long estimate = size(source);
    compiled = estimate > MAX_SIZE || mayFoldForever(source) ? null : compile(translated);
    fallback = compiled == null ? BacktrackingRegex.of(translated).orElse(null) : null;
    size = compiled == null ? (fallback == null ? 0 : 2L * translated.length()) : estimate;
  }

  boolean isRunnable() {
    return compiled != null || fallback != null;
  }

  /** Whether the pattern is syntactically valid, even if it can't be run. */
  boolean isWellFormed() {
    try {
      if (!isRunnable()) {
        Pattern.compile(forJdk());
      }
      return true;
    } catch (PatternSyntaxException e) {
      return false;
    }
  }

  private String forJdk() {
    // Replace property and group names, for which the JDK's rules differ from ECMA-262.
    return translate(source)
        .replaceAll("\\\\[pPk][{<][\\w=]*+[}>]", "x")
        .replaceAll("\\(\\?<\\w++>", "(");
  }

  /** The approximate number of instructions in the compiled pattern. */
  long size() {
    return size;
  }

  boolean find(String text, Budget budget) {
    if (compiled == null) {
      return backtrack(text, budget);
    }
    // In the worst case, RE2/J runs every instruction for every character.
    budget.spend(1 + (text.length() + 1L) * size / 32);
    return compiled.matcher(text).find();
  }

  private boolean backtrack(String text, Budget budget) {
    if (fallback == null) {
      throw new NotRunnable(source);
    }
    try {
      return fallback.find(text, budget);
    } catch (StackOverflowError _) {
      // The JDK recurses for each repetition of a group. Catching the overflow is safe, because the
      // matcher shares no state.
      throw new NotRunnable(source);
    }
  }

  private static com.google.re2j.@Nullable Pattern compile(String pattern) {
    try {
      return com.google.re2j.Pattern.compile(pattern);
    } catch (com.google.re2j.PatternSyntaxException e) {
      return null;
    }
  }

  /** RE2/J loops forever when it folds the case of some non-ASCII letters. */
  private static boolean mayFoldForever(String pattern) {
    return IGNORE_CASE.matcher(pattern).find()
        && (pattern.chars().anyMatch(c -> c > 127)
            || Stream.of("\\u", "\\x", "\\p", "\\P").anyMatch(pattern::contains));
  }

  /**
   * Rewrites the constructs whose syntax or meaning differs between ECMA-262 and the regex engines.
   */
  private static String translate(String pattern) {
    StringBuilder out = new StringBuilder();
    boolean inClass = false;
    int at = 0;
    while (at < pattern.length()) {
      char c = pattern.charAt(at);
      if (c == '\\' && at + 1 < pattern.length()) {
        at = escape(pattern, at, inClass, out);
      } else if (!inClass && (pattern.startsWith("[^]", at) || pattern.startsWith("[]", at))) {
        out.append(pattern.charAt(at + 1) == '^' ? "[\\s\\S]" : "[^\\s\\S]");
        at = pattern.indexOf(']', at) + 1;
      } else {
        out.append(inClass && c == '[' ? "\\[" : c);
        inClass = inClass ? c != ']' : c == '[';
        at++;
      }
    }
    return out.toString();
  }

  private static int escape(String pattern, int at, boolean inClass, StringBuilder out) {
    var unicode = UNICODE.matcher(pattern).region(at, pattern.length());
    if (unicode.lookingAt()) {
      int point =
          unicode.group(1) == null
              ? Integer.parseInt(Objects.requireNonNullElse(unicode.group(3), unicode.group(4)), 16)
              : Character.toCodePoint(
                  (char) Integer.parseInt(unicode.group(1), 16),
                  (char) Integer.parseInt(unicode.group(2), 16));
      out.append("\\x{").append(Integer.toHexString(point)).append('}');
      return unicode.end();
    }
    switch (pattern.charAt(at + 1)) {
      case 's' -> out.append(inClass ? SPACE : "[" + SPACE + "]");
      case 'S' -> out.append(inClass ? "\\S" : "[^" + SPACE + "]");
      case 'Q' -> out.append('Q');
      default -> out.append(pattern, at, at + 2);
    }
    return at + 2;
  }

  /**
   * Estimates the compiled size. RE2/J expands counted repetitions, and does not limit nested ones.
   */
  private static long size(String pattern) {
    if (REPEATED_FLAGS.matcher(pattern).find()) {
      // A quantifier after flags repeats the element before them, which this estimate would miss.
      return Long.MAX_VALUE;
    }
    Deque<Long> outer = new ArrayDeque<>();
    long total = 1;
    long last = 0;
    int at = 0;
    while (at < pattern.length() && total <= MAX_SIZE && outer.size() <= 100) {
      char c = pattern.charAt(at);
      var repeat = REPEAT.matcher(pattern).region(at, pattern.length());
      if (repeat.lookingAt()) {
        long min = Long.parseLong(repeat.group(1));
        long max =
            repeat.group(2) == null || repeat.group(2).isEmpty()
                ? min + 1
                : Math.max(min, Long.parseLong(repeat.group(2)));
        // Optional repetitions cost extra, because RE2/J nests them and compiles them recursively.
        long repeated = Math.max(last, last * max + 4 * (max - min));
        total += repeated - last;
        last = repeated;
        at = repeat.end();
        continue;
      }
      if (c == '(') {
        outer.push(total);
      }
      total++;
      last =
          c == ')' && !outer.isEmpty() ? total - outer.pop() : "*+?".indexOf(c) >= 0 ? last + 1 : 1;
      at = c == '[' ? endOfClass(pattern, at) : at + (c == '\\' ? 2 : 1);
    }
    return at < pattern.length() ? Long.MAX_VALUE : total;
  }

  private static int endOfClass(String pattern, int start) {
    int at = start + 1;
    while (at < pattern.length() && pattern.charAt(at) != ']') {
      at += pattern.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }
}
