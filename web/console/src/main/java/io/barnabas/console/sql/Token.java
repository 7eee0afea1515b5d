package io.barnabas.console.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The smallest part of a query that has a meaning.
 *
 * @param text without its quotes
 * @param at the character where it begins
 */
record Token(Kind kind, String text, int at) {
  /** What a token may be. */
  enum Kind {
    WORD,
    /** A name in double quotes or backticks. */
    NAME,
    /** In single quotes. */
    TEXT,
    NUMBER,
    SIGN,
    END
  }

  private static final Pattern EXPONENT = Pattern.compile("[eE][+-]?\\d{1,4}\\b");
  private static final List<String> LONG_SIGNS = List.of("<=", ">=", "<>", "!=", "==");

  /** Whether it is that word, or that sign. */
  boolean is(String word) {
    return (kind == Kind.WORD || kind == Kind.SIGN) && text.equalsIgnoreCase(word);
  }

  /**
   * Takes a query apart. The last token is its end.
   *
   * @throws BrokenQueryException if a quote is not closed
   */
  static List<Token> all(String query) {
    List<Token> tokens = new ArrayList<>();
    int at = 0;
    while (at < query.length()) {
      char first = query.charAt(at);
      if (Character.isWhitespace(first)) {
        at++;
        continue;
      }
      int end = endOf(query, at);
      tokens.add(of(query, at, end));
      at = end;
    }
    tokens.add(new Token(Kind.END, "", query.length()));
    return tokens;
  }

  private static Token of(String query, int at, int end) {
    char first = query.charAt(at);
    if (isQuote(first)) {
      String quote = String.valueOf(first);
      String text = query.substring(at + 1, end - 1).replace(quote + quote, quote);
      return new Token(first == '\'' ? Kind.TEXT : Kind.NAME, text, at);
    }
    Kind kind = isDigit(query, at) ? Kind.NUMBER : isLetter(first) ? Kind.WORD : Kind.SIGN;
    return new Token(kind, query.substring(at, end), at);
  }

  private static int endOf(String query, int at) {
    char first = query.charAt(at);
    if (isQuote(first)) {
      return endOfQuote(query, at);
    }
    int end = at + 1;
    if (isDigit(query, at)) {
      while (end < query.length() && (isDigit(query, end) || query.charAt(end) == '.')) {
        end++;
      }
      Matcher exponent = EXPONENT.matcher(query).region(end, query.length());
      end = exponent.lookingAt() ? exponent.end() : end;
    } else if (isLetter(first)) {
      // There is no arithmetic, so that topics need no quotes for their dots and dashes.
      while (end < query.length()
          && (isLetter(query.charAt(end))
              || isDigit(query, end)
              || ".-".indexOf(query.charAt(end)) >= 0)) {
        end++;
      }
    } else if (end < query.length() && LONG_SIGNS.contains(query.substring(at, end + 1))) {
      end++;
    }
    return end;
  }

  private static int endOfQuote(String query, int at) {
    char quote = query.charAt(at);
    int end = at + 1;
    while (end < query.length()) {
      if (query.charAt(end) != quote) {
        end++;
      } else if (end + 1 < query.length() && query.charAt(end + 1) == quote) {
        end += 2;
      } else {
        return end + 1;
      }
    }
    throw new BrokenQueryException("this quote is not closed", at);
  }

  private static boolean isQuote(char letter) {
    return letter == '\'' || letter == '"' || letter == '`';
  }

  private static boolean isLetter(char letter) {
    return Character.isLetter(letter) || letter == '_';
  }

  private static boolean isDigit(String query, int at) {
    char digit = query.charAt(at);
    boolean isMinus = digit == '-' && at + 1 < query.length();
    return isMinus ? isPlainDigit(query.charAt(at + 1)) : isPlainDigit(digit);
  }

  private static boolean isPlainDigit(char digit) {
    return digit >= '0' && digit <= '9';
  }
}
