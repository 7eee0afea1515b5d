package io.barnabas.console.schema;

import java.io.IOException;

/** A value would take more memory when decoded than the console has for it. */
public final class ValueTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  ValueTooLargeException() {
    super("the decoded value is too large or too deeply nested for the console");
  }
}
