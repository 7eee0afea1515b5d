package io.barnabas.registry.store;

import io.barnabas.environment.Internal;
import io.barnabas.schema.QualifiedSubject;
import org.jspecify.annotations.Nullable;

/** What a subject may be called. A name like {@code :.context:subject} has a context in front. */
public final class SubjectNames {
  private static final int MAX_CHARS = 1_000;

  /** Its config and mode are those that every context falls back on. */
  public static final String ALL_CONTEXTS = ":.__GLOBAL:";

  private SubjectNames() {}

  /**
   * The name as it is stored.
   *
   * @throws RegistryException if no subject can have it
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
   * @throws RegistryException if no subject or context can have it
   */
  @Internal
  public static @Nullable String checkedScope(String name) {
    String stored = QualifiedSubject.of(name).toString();
    if (stored.isEmpty()) {
      return null;
    }
    return isContext(name) && !isMalformed(stored) ? stored : checked(name);
  }

  /** Whether a config or mode of this name is for a whole context. */
  @Internal
  public static boolean isContext(@Nullable String scope) {
    return scope == null || QualifiedSubject.of(scope).subject().isEmpty();
  }

  private static boolean isMalformed(String name) {
    return name.length() > MAX_CHARS || name.chars().anyMatch(Character::isISOControl);
  }

  /** A filter as names are stored. It may be empty, and loses a {@code :*:} for all contexts. */
  public static String prefix(String prefix) {
    return QualifiedSubject.of(prefix.startsWith(":*:") ? prefix.substring(3) : prefix).toString();
  }
}
