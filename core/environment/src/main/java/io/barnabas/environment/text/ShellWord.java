package io.barnabas.environment.text;

import io.barnabas.environment.Internal;

/** Writes a value as one word of a shell command, such as one that is printed to be pasted. */
@Internal
public final class ShellWord {
  private ShellWord() {}

  /** The value's text, in quotes where a shell would split or expand it. */
  public static String of(Object value) {
    String text = value.toString();
    return text.matches("[\\w@%+:,./-][\\w@%+=:,./-]*")
        ? text
        : "'" + text.replace("'", "'\\''") + "'";
  }
}
