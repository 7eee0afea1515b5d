package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Searches bytes for a text, ignoring case, Unicode composition, JSON escapes and terminal colour
 * codes.
 */
final class TextMatcher {
  private static final int ESCAPE = 0x1b;

  /** A large record is decoded in pieces that overlap. */
  private static final int WINDOW_BYTES = 64 << 10;

  /** Enough for an escaped character between two colour codes. */
  private static final int MAX_BYTES_PER_CHAR = 48;

  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;:?]{0,64}[A-Za-z]");

  private static final int MAY_BEGIN = 1;
  private static final int NEEDS_DECODING = 2;

  private final String wanted;
  private final byte[] wantedBytes;

  /** The flags of each byte value. Comparisons in their place would mispredict on most text. */
  private final byte[] flags = new byte[256];

  TextMatcher(String text) {
    wanted = fold(text);
    wantedBytes = wanted.getBytes(UTF_8);
    for (int one = 0; one < flags.length; one++) {
      boolean mayBegin = wantedBytes.length > 0 && upperCase((byte) one) == wantedBytes[0];
      boolean isPlain = one < 0x80 && one != '\\' && one != ESCAPE;
      flags[one] = (byte) ((mayBegin ? MAY_BEGIN : 0) | (isPlain ? 0 : NEEDS_DECODING));
    }
  }

  private static String fold(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC).toUpperCase(Locale.ROOT);
  }

  boolean isAllOf(String text) {
    return fold(text).equals(wanted);
  }

  boolean isIn(@Nullable ByteBuffer payload) {
    if (payload == null) {
      return false;
    }
    int seen = 0;
    for (int at = payload.position(); at < payload.limit(); at++) {
      int flag = flags[payload.get(at) & 0xff];
      if ((flag & MAY_BEGIN) != 0 && isAt(payload, at)) {
        return true;
      }
      seen |= flag;
    }
    return (seen & NEEDS_DECODING) != 0 && isInDecoded(payload.slice());
  }

  private boolean isAt(ByteBuffer payload, int at) {
    if (wantedBytes.length > payload.limit() - at) {
      return false;
    }
    for (int i = 1; i < wantedBytes.length; i++) {
      if (upperCase(payload.get(at + i)) != wantedBytes[i]) {
        return false;
      }
    }
    return true;
  }

  private static byte upperCase(byte letter) {
    return letter >= 'a' && letter <= 'z' ? (byte) (letter - ('a' - 'A')) : letter;
  }

  private boolean isInDecoded(ByteBuffer payload) {
    int overlap = MAX_BYTES_PER_CHAR * wanted.length();
    for (int at = 0; at < payload.limit(); at += WINDOW_BYTES) {
      byte[] window = new byte[Math.min(WINDOW_BYTES + overlap, payload.limit() - at)];
      payload.get(at, window);
      String text = new String(window, UTF_8);
      // Unescape up to twice, because log shippers embed JSON as a string in other JSON.
      String once = unescaped(text);
      if (isInText(text) || (!once.equals(text) && (isInText(once) || isInText(unescaped(once))))) {
        return true;
      }
    }
    return false;
  }

  private boolean isInText(String text) {
    return fold(text).contains(wanted)
        || (text.indexOf(ESCAPE) >= 0
            && fold(COLOUR.matcher(text).replaceAll("")).contains(wanted));
  }

  private static String unescaped(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      char next = text.charAt(at) == '\\' && at + 1 < text.length() ? text.charAt(at + 1) : 0;
      int simple = "\"\\/bfnrt".indexOf(next);
      if (simple >= 0) {
        plain.append("\"\\/\b\f\n\r\t".charAt(simple));
        at += 2;
      } else if (next == 'u' && at + 6 <= text.length() && isHex(text.substring(at + 2, at + 6))) {
        plain.append((char) HexFormat.fromHexDigits(text, at + 2, at + 6));
        at += 6;
      } else {
        plain.append(text.charAt(at++));
      }
    }
    return plain.toString();
  }

  private static boolean isHex(String digits) {
    return digits.chars().allMatch(HexFormat::isHexDigit);
  }
}
