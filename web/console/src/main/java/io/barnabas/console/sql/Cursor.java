package io.barnabas.console.sql;

import java.util.List;

/** Goes through the tokens of a query. */
final class Cursor {
  /** Each nests an expression, and parsing and evaluation recurse. */
  private static final List<String> NESTING = List.of("(", "not", "and", "or");

  private static final int MAX_NESTING = 500;

  private final List<Token> tokens;
  private int next;

  Cursor(List<Token> tokens) {
    this.tokens = tokens;
    List<Token> nesting =
        tokens.stream().filter(token -> NESTING.stream().anyMatch(token::is)).toList();
    if (nesting.size() > MAX_NESTING) {
      throw new BrokenQueryException(
          "a query may have " + MAX_NESTING + " of and, or, not and (; use in (...) for long lists",
          nesting.get(MAX_NESTING).at());
    }
  }

  Token peek() {
    return tokens.get(next);
  }

  /** Whether the next token names a function. */
  boolean isCall() {
    return next + 1 < tokens.size() && tokens.get(next + 1).is("(");
  }

  /** The next token; behind the last one there is only the end. */
  Token take() {
    Token token = tokens.get(next);
    next = Math.min(next + 1, tokens.size() - 1);
    return token;
  }

  /** Whether this comes next; then it is passed. */
  boolean takeIf(String word) {
    boolean isNext = peek().is(word);
    if (isNext) {
      take();
    }
    return isNext;
  }

  void expect(String word) {
    if (!takeIf(word)) {
      throw expected(word);
    }
  }

  Token expect(Token.Kind kind, String what) {
    if (peek().kind() != kind) {
      throw expected(what);
    }
    return take();
  }

  /** Something else was to come next. */
  BrokenQueryException expected(String what) {
    Token found = peek();
    String instead = found.kind() == Token.Kind.END ? "the query ends" : "there is " + found.text();
    return new BrokenQueryException(what + " is expected here, but " + instead, found.at());
  }
}
