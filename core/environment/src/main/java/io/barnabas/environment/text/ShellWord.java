package io.barnabas.environment.text;

/** Quotes a value as a single shell argument, for example in a command for the user to paste. */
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
