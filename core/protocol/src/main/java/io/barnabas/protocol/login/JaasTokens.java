package io.barnabas.protocol.login;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits a JAAS configuration into tokens. Error messages never quote the text, which contains
 * passwords.
 */
final class JaasTokens {
  /**
   * Uses possessive quantifiers, because backtracking would use stack space for each character of a
   * long value.
   */
  private static final Pattern LENIENT =
      Pattern.compile(
          "[\\s\\h]++|(?://|#)[^\r\n]*+|/\\*.*?\\*/"
              + "|(?<quoted>\"(?:[^\"\\\\\r\n]++|\\\\.)*+\"|'(?:[^'\\\\\r\n]++|\\\\.)*+')"
              + "|(?<sign>[{};=])|(?<word>[^\\s\\h{};=\"'][^\\s\\h{};=\"]*+)",
          Pattern.DOTALL);

  /**
   * @param text the content of a word or quoted string; null for other tokens
   */
  private record Token(@Nullable String text, int sign, int line) {}

  private final ArrayDeque<Token> tokens = new ArrayDeque<>();
  private int line = 1;

  private JaasTokens() {}

  /**
   * Tokenizes like Kafka and the JDK, which differ in the punctuation allowed in a word ({@code
   * wordSigns}).
   */
  static JaasTokens strict(String text, String wordSigns) {
    StreamTokenizer source = new StreamTokenizer(new StringReader(text));
    source.slashSlashComments(true);
    source.slashStarComments(true);
    wordSigns.chars().forEach(sign -> source.wordChars(sign, sign));
    JaasTokens read = new JaasTokens();
    try {
      while (source.nextToken() != StreamTokenizer.TT_EOF) {
        read.tokens.add(new Token(source.sval, source.ttype, source.lineno()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (StackOverflowError e) {
      // The JDK's tokenizer recurses once per comment.
      throw read.error("too many comments in a row");
    }
    return read;
  }

  /** Also accepts {@code #} comments, and unquoted numbers, paths and addresses. */
  static JaasTokens lenient(String text) {
    JaasTokens read = new JaasTokens();
    Matcher next = LENIENT.matcher(text);
    for (int at = 0; at < text.length(); at = next.end()) {
      if (!next.region(at, text.length()).lookingAt()) {
        throw read.error("the closing quote is missing");
      }
      if (next.group("quoted") != null) {
        read.tokens.add(new Token(strict(next.group(), "").text("a value"), 0, read.line));
      } else if (next.group("word") != null) {
        read.tokens.add(new Token(next.group(), 0, read.line));
      } else if (next.group("sign") != null) {
        read.tokens.add(new Token(null, text.charAt(at), read.line));
      }
      read.line += (int) next.group().chars().filter(sign -> sign == '\n').count();
    }
    return read;
  }

  boolean hasMore() {
    return !tokens.isEmpty();
  }

  String text(String expected) {
    String text = hasMore() ? take().text() : null;
    if (text == null) {
      throw error("expected " + expected);
    }
    return text;
  }

  boolean skip(char sign) {
    boolean isNext = hasMore() && tokens.element().sign() == sign;
    if (isNext) {
      take();
    }
    return isNext;
  }

  void expect(char sign) {
    if (!skip(sign)) {
      throw error("expected '" + sign + "'");
    }
  }

  private Token take() {
    line = tokens.element().line();
    return tokens.remove();
  }

  IllegalArgumentException error(String problem) {
    return new IllegalArgumentException("line " + line + ": " + problem);
  }
}
