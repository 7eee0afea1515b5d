package io.barnabas.environment.text;

import java.io.IOException;

/** Thrown when user-written text is unusable. The message names both the place and the cause. */
public final class UserTextException extends IOException {
  private static final long serialVersionUID = 1;

  public UserTextException(String source, String problem) {
    super(source + ": " + problem);
  }

  public UserTextException(String source, int line, String problem) {
    this(source + ", line " + line, problem);
  }
}
