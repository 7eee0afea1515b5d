package io.barnabas.console.schema;

import java.io.IOException;

/** A value would take more memory when decoded than one value may have. */
public final class ValueTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  public ValueTooLargeException() {
    super("the decoded value is too large or too deeply nested");
  }
}
