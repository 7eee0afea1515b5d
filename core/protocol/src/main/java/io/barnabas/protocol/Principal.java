package io.barnabas.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Names who sends a request, as ACLs and quotas do: {@code User:alice}.
 *
 * @param isDelegate whether it has only a delegation token of that user. It has the user's rights,
 *     and so is equal to it, but gets no further tokens.
 */
public record Principal(String type, String name, boolean isDelegate) {
  /** Whoever did not have to say who it is. */
  public static final Principal ANONYMOUS = new Principal("User", "ANONYMOUS");

  public Principal(String type, String name) {
    this(type, name, false);
  }

  /** Reads what {@link #toString} gives. Text without a colon is a type whose name is empty. */
  public static Principal parse(String text) {
    int colon = text.indexOf(':');
    return colon < 0
        ? new Principal(text, "")
        : new Principal(text.substring(0, colon), text.substring(colon + 1));
  }

  public static Principal ofUser(String name) {
    return new Principal("User", name);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Principal that && name.equals(that.name) && type.equals(that.type);
  }

  @Override
  public int hashCode() {
    return 31 * type.hashCode() + name.hashCode();
  }

  @Override
  public String toString() {
    return type + ":" + name;
  }
}
