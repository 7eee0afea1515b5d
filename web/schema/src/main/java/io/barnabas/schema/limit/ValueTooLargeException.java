package io.barnabas.schema.limit;

import java.io.IOException;

/** Thrown when a decoded value would exceed the memory or nesting limit. */
public final class ValueTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  public ValueTooLargeException() {
    super("the decoded value is too large or too deeply nested");
  }
}
