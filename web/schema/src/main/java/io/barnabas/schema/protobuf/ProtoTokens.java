package io.barnabas.schema.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prepares text for Wire's parser, which has no limits and misreads some literals. Comments are
 * removed, because Wire takes quadratic time to join them. String literals are escaped byte by
 * byte, and line numbers are preserved.
 */
final class ProtoTokens {
  private static final int MAX_DEPTH = 64;
  private static final int MAX_NAME_PARTS = 48;
  private static final int MAX_BLOCKS = 3000;
  private static final int MAX_TOKENS = 300_000;
  private static final Pattern OCTAL = Pattern.compile("0[0-7]{1,22}");
  private static final Pattern NUMBER =
      Pattern.compile("\\.?[0-9][\\w.]*+(?:(?<=[eE])[+-][0-9]++)?");
  private static final Pattern ESCAPE = Pattern.compile("\\\\.");
  private static final Pattern GROUP = Pattern.compile("\\bgroup\\s++(\\w++)\\s*+=");
  private static final Pattern EDITION = Pattern.compile("\\s*+edition\\s*+=");

  private final String text;
  private final StringBuilder out = new StringBuilder();
  private int at;
  private int depth;
  private int blocks;
  private int dots;

  private ProtoTokens(String text) {
    this.text = text;
    at = text.startsWith("\uFEFF") ? 1 : 0;
  }

  static String prepare(String text) throws InvalidSchemaException {
    ProtoTokens tokens = new ProtoTokens(text);
    int count = 0;
    while (tokens.at < text.length()) {
      count += Character.isWhitespace(text.charAt(tokens.at)) ? 0 : 1;
      Limits.check(count, MAX_TOKENS, "tokens");
      tokens.next();
    }
    if (EDITION.matcher(tokens.out).lookingAt()) {
      throw ProtoRules.editions();
    }
    Matcher group = GROUP.matcher(tokens.out);
    if (group.find()) {
      throw ProtoRules.group(group.group(1));
    }
    return tokens.out.append('\n').toString();
  }

  private void next() throws InvalidSchemaException {
    char c = text.charAt(at);
    if (text.startsWith("//", at)) {
      int end = text.indexOf('\n', at);
      at = end < 0 ? text.length() : end;
    } else if (text.startsWith("/*", at)) {
      blockComment();
    } else if (c == '"' || c == '\'') {
      string(c);
    } else if (Character.isLetterOrDigit(c) || c == '_' || c == '.') {
      word();
    } else {
      punctuation(c);
    }
  }

  private void punctuation(char c) throws InvalidSchemaException {
    if ("{[<".indexOf(c) >= 0) {
      Limits.check(++depth, MAX_DEPTH, "nested levels");
    } else if ("}]>".indexOf(c) >= 0) {
      depth = Math.max(0, depth - 1);
    }
    if (c == '{' && depth == 1) {
      // Limited because Wire compares each top-level declaration with all earlier ones.
      Limits.check(++blocks, MAX_BLOCKS, "top-level declarations");
    }
    if ("{}[=:;,".indexOf(c) >= 0) {
      dots = 0;
    }
    out.append(c);
    at++;
  }

  private void blockComment() throws InvalidSchemaException {
    int end = text.indexOf("*/", at + 2);
    if (end < 0) {
      throw syntaxError("unterminated comment");
    }
    out.append(' ')
        .repeat('\n', (int) text.substring(at, end).chars().filter(c -> c == '\n').count());
    at = end + 2;
  }

  private void word() throws InvalidSchemaException {
    Matcher number = NUMBER.matcher(text).region(at, text.length());
    int end = at;
    if (number.lookingAt()) {
      end = number.end();
      out.append(number(number.group()));
    } else {
      for (; end < text.length() && isInName(text.charAt(end)); end++) {
        // Each part of an option's name is a level of nesting.
        dots += text.charAt(end) == '.' ? 1 : 0;
      }
      out.append(text, at, end);
    }
    Limits.check(dots, MAX_NAME_PARTS, "parts in a name");
    Limits.check(end - at, Limits.MAX_NAME_CHARACTERS, "characters in a name");
    at = end;
  }

  private static boolean isInName(char c) {
    return Character.isLetterOrDigit(c) || c == '_' || c == '.';
  }

  private static String number(String literal) {
    if (OCTAL.matcher(literal).matches()) {
      return new BigInteger(literal, 8).toString();
    }
    return (literal.startsWith(".") ? "0" : "") + literal.replace("+", "");
  }

  private void string(char quote) throws InvalidSchemaException {
    int end = at + 1;
    while (end < text.length() && text.charAt(end) != quote && text.charAt(end) != '\n') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    if (end >= text.length() || text.charAt(end) != quote) {
      throw syntaxError("unterminated string");
    }
    String literal =
        ESCAPE
            .matcher(text.substring(at + 1, end))
            .replaceAll(escape -> escape.group().endsWith("X") ? "\\\\x" : "$0");
    try {
      out.append('"');
      for (byte b : TextFormat.unescapeBytes(literal).toByteArray()) {
        out.append("\\x").append(HexFormat.of().toHexDigits(b));
      }
      out.append('"');
    } catch (TextFormat.InvalidEscapeSequenceException e) {
      throw syntaxError(String.valueOf(e.getMessage()));
    }
    at = end + 1;
  }

  /** The bytes of a string literal that Wire has read from prepared text. */
  static ByteString bytes(String literal) {
    return ByteString.copyFrom(literal, ISO_8859_1);
  }

  /**
   * Quotes bytes as a string literal. Valid UTF-8 is left unescaped, because some clients do not
   * support octal escapes.
   */
  static String quote(ByteString bytes) {
    if (!bytes.isValidUtf8()) {
      return '"' + TextFormat.escapeBytes(bytes) + '"';
    }
    StringBuilder literal = new StringBuilder("\"");
    for (char c : bytes.toStringUtf8().toCharArray()) {
      if (c < 0x80 && c != '\'') {
        literal.append(TextFormat.escapeBytes(new byte[] {(byte) c}));
      } else {
        literal.append(c);
      }
    }
    return literal.append('"').toString();
  }

  static String quote(String text) {
    return quote(ByteString.copyFromUtf8(text));
  }

  private InvalidSchemaException syntaxError(String problem) {
    long line = 1 + text.substring(0, at).chars().filter(c -> c == '\n').count();
    return new InvalidSchemaException("Syntax error in line " + line + ": " + problem);
  }
}
