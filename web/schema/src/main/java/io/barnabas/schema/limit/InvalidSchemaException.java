package io.barnabas.schema.limit;

/** A schema is malformed, incomplete, or beyond a limit. The message names the field or limit. */
public final class InvalidSchemaException extends Exception {
  public InvalidSchemaException(String message) {
    super(Limits.abbreviate(message, 1000));
  }

  /** Returns this error, attributed to the referenced schema {@code name}. */
  public InvalidSchemaException inReference(String name) {
    return new InvalidSchemaException("In the reference \"" + name + "\": " + getMessage());
  }
}
