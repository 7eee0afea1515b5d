package io.barnabas.schema.json;

import io.barnabas.schema.limit.Budget;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Runs a pattern that RE2 does not support, such as look-ahead, on the JDK's engine. Each access to
 * the input is charged to a budget.
 *
 * <p>A pattern can also backtrack without reading input, so an empty look-ahead is added to every
 * part that may match nothing. It makes the JDK call {@code length()}, which is charged too.
 */
final class BacktrackingRegex {
  private static final String PROBE = "(?=)";
  private static final Pattern TOKEN =
      Pattern.compile(
          """
          (?<repeat> (?: [*+?] | \\{\\d++(?:,\\d*+)?} ) \\?? )
          | (?<branch> \\| | \\( (?: \\?(?: [:=!] | <[=!] | <\\w++> ) | (?!\\?) ) )
          | (?<empty> [\\^$] | \\\\(?: [bB] | [1-9]\\d*+ | k<\\w++> ) )
          | (?<one> \\[ (?: [^\\]\\\\]++ | \\\\[^c] )*+ ]
              | \\\\(?: [pPx]\\{[\\w=]++} | x\\p{XDigit}{2} | [dDwWtnrf\\W_] )
              | [^\\\\(\\[] )
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /**
   * The stack size for retrying a match that overflowed; the JDK recurses for each repetition of a
   * group. Only one such retry runs at a time.
   */
  private static final int DEEP_STACK_BYTES = 16 << 20;

  private final Pattern compiled;

  /**
   * Longer patterns are charged more per character, because the JDK tests a character class as a
   * chain of checks.
   */
  private final int stepsPerAccess;

  private BacktrackingRegex(String probed, int length) {
    compiled = Pattern.compile(probed);
    stepsPerAccess = 1 + length / 256;
  }

  /** Returns empty for syntax whose work might escape the budget. ECMA-262 has no such syntax. */
  static Optional<BacktrackingRegex> of(String pattern) {
    StringBuilder probed = new StringBuilder(PROBE);
    Matcher token = TOKEN.matcher(pattern);
    boolean isRepeatable = false;
    for (int at = 0; at < pattern.length(); at = token.end()) {
      if (!token.region(at, pattern.length()).lookingAt()
          || (token.group("repeat") != null && !isRepeatable)) {
        return Optional.empty();
      }
      isRepeatable = token.group("one") != null || token.group("empty") != null;
      probed.append(forJdk(token));
    }
    try {
      return Optional.of(new BacktrackingRegex(probed.toString(), pattern.length()));
    } catch (PatternSyntaxException _) {
      return Optional.empty();
    }
  }

  private static String forJdk(Matcher token) {
    String text = token.group();
    if (token.group("branch") != null) {
      return text + PROBE;
    }
    if (token.group("empty") != null) {
      return "(?:" + PROBE + (text.equals("$") ? "\\z" : text) + ")";
    }
    return switch (text) {
      case "." -> "[^\\n\\r\\u2028\\u2029]";
      case "{" -> "\\{";
      case ")" -> PROBE + ")";
      default -> UnicodeProperties.forJdk(text).replace("&&", "&\\&");
    };
  }

  /**
   * Throws {@link Budget.Exceeded} if the budget runs out, or {@link StackOverflowError} if a group
   * repeats too often.
   */
  boolean find(String text, Budget budget) {
    try {
      return match(text, budget);
    } catch (StackOverflowError _) {
      return matchOnDeepStack(text, budget);
    }
  }

  private boolean matchOnDeepStack(String text, Budget budget) {
    Thread.Builder thread =
        Thread.ofPlatform().name("pattern").daemon().stackSize(DEEP_STACK_BYTES);
    synchronized (BacktrackingRegex.class) {
      try {
        return CompletableFuture.supplyAsync(() -> match(text, budget), thread::start).join();
      } catch (CompletionException e) {
        if (e.getCause() instanceof Error error) {
          throw error;
        }
        throw e.getCause() instanceof Budget.Exceeded exceeded ? exceeded : e;
      }
    }
  }

  private boolean match(String text, Budget budget) {
    return compiled.matcher(new Metered(text, budget)).useTransparentBounds(true).find();
  }

  private final class Metered implements CharSequence {
    private final String text;
    private final Budget budget;

    Metered(String text, Budget budget) {
      this.text = text;
      this.budget = budget;
    }

    @Override
    public int length() {
      budget.spend(1);
      return text.length();
    }

    @Override
    public char charAt(int index) {
      budget.spend(stepsPerAccess);
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
