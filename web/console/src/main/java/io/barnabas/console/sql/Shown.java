package io.barnabas.console.sql;

import org.jspecify.annotations.Nullable;

/** How much of a result is given. */
enum Shown {
  /** For a page: long texts end in an ellipsis, and a list without a limit is short. */
  PREVIEW(2_000, 100),
  /** All, or an error where that exceeds the {@link ResultSize}. */
  WHOLE(Integer.MAX_VALUE, Integer.MAX_VALUE - 1);

  private final int maxChars;
  private final int defaultRows;

  Shown(int maxChars, int defaultRows) {
    this.maxChars = maxChars;
    this.defaultRows = defaultRows;
  }

  int defaultRows() {
    return defaultRows;
  }

  @Nullable Object cut(@Nullable Object value) {
    if (!(value instanceof String text) || text.length() <= maxChars) {
      return value;
    }
    return text.substring(0, maxChars - (Character.isLowSurrogate(text.charAt(maxChars)) ? 1 : 0))
        + "…";
  }
}
