package io.barnabas.console.web;

import org.jspecify.annotations.Nullable;

/** What was asked makes no sense; the message tells the visitor why. */
public final class BadRequestException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public BadRequestException(String message) {
    super(message);
  }

  /** Refuses a body that lacks a field. */
  public static void require(@Nullable Object value, String field) {
    if (value == null) {
      throw new BadRequestException("the field " + field + " is missing");
    }
  }
}
