package io.barnabas.server;

import java.text.DecimalFormatSymbols;
import java.util.Locale;

/**
 * Keeps {@code %d} readable for the programs that parse the broker's lines, in a locale such as
 * Arabic. The rest of the locale stays, because plugins share it.
 */
final class AsciiDigits {
  private AsciiDigits() {}

  static void install() {
    Locale own = Locale.getDefault(Locale.Category.FORMAT);
    if (DecimalFormatSymbols.getInstance(own).getZeroDigit() != '0') {
      Locale.setDefault(
          Locale.Category.FORMAT,
          new Locale.Builder()
              .setLanguageTag(own.toLanguageTag())
              .setUnicodeLocaleKeyword("nu", "latn")
              .build());
    }
  }
}
