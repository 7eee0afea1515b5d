package io.barnabas.registry.store;

import io.barnabas.schema.QualifiedSubject;
import org.jspecify.annotations.Nullable;

/** Validates subject names. A name may start with a context, as in {@code :.context:subject}. */
public final class SubjectNames {
  private static final int MAX_CHARS = 1_000;

  /** The global scope, whose config and mode every context inherits. */
  public static final String ALL_CONTEXTS = ":.__GLOBAL:";

  private SubjectNames() {}

  /**
   * Returns a subject name in its stored form.
   *
   * @throws RegistryException if the name is invalid
   */
  public static String checked(String name) {
    QualifiedSubject parts = QualifiedSubject.of(name);
    String stored = parts.toString();
    if (parts.subject().isEmpty()
        || isMalformed(stored)
        || QualifiedSubject.isQualified(parts.subject())
        || parts.subject().equals("__GLOBAL")
        || stored.startsWith(ALL_CONTEXTS)) {
      throw RegistryError.INVALID_SUBJECT.because(
          "A subject has 1 to %d characters, no control character and at most one context, and is not __GLOBAL"
              .formatted(MAX_CHARS));
    }
    return stored;
  }

  /**
   * The name under which a config or mode is stored; null for the default context.
   *
   * @throws RegistryException if the name is not a valid subject or context
   */
  public static @Nullable String checkedScope(String name) {
    String stored = QualifiedSubject.of(name).toString();
    if (stored.isEmpty()) {
      return null;
    }
    return isContext(name) && !isMalformed(stored) ? stored : checked(name);
  }

  /** Whether the scope names a whole context rather than a subject. */
  public static boolean isContext(@Nullable String scope) {
    return scope == null || QualifiedSubject.of(scope).subject().isEmpty();
  }

  private static boolean isMalformed(String name) {
    return name.length() > MAX_CHARS || name.chars().anyMatch(Character::isISOControl);
  }

  /**
   * Converts a possibly empty subject prefix to its stored form, dropping the all-contexts wildcard
   * {@code :*:}.
   */
  public static String prefix(String prefix) {
    return QualifiedSubject.of(prefix.startsWith(":*:") ? prefix.substring(3) : prefix).toString();
  }
}
