package io.barnabas.console.alert;

import io.barnabas.console.web.BadRequestException;

/**
 * Keeps alerts from being posted for a while.
 *
 * @param about the name of an alert; a trailing {@code *} matches any suffix
 * @param untilMs when the silence ends; a time in the past ends it now
 */
public record Silence(String about, long untilMs) {
  private static final int MAX_CHARS = 5_000;

  public Silence {
    if (about == null || about.isBlank() || about.length() > MAX_CHARS) {
      throw new BadRequestException("a silence needs the name of an alert, or * for all alerts");
    }
  }

  boolean covers(String name) {
    return about.endsWith("*")
        ? name.startsWith(about.substring(0, about.length() - 1))
        : about.equals(name) || (about + " ").equals(name);
  }
}
