package io.barnabas.environment.text;

import java.io.IOException;

/** User-written text can't be used. The message is complete: it names the place and the cause. */
public final class UserTextException extends IOException {
  private static final long serialVersionUID = 1;

  public UserTextException(String source, String problem) {
    super(source + ": " + problem);
  }

  public UserTextException(String source, int line, String problem) {
    this(source + ", line " + line, problem);
  }
}
