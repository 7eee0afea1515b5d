package io.barnabas.schema;

import io.barnabas.environment.Internal;

/**
 * A subject and its context, written {@code :.context:subject}. Each context has ids of its own.
 *
 * @param context with its leading dot
 * @param subject empty where the context itself is meant
 */
@Internal
public record QualifiedSubject(String context, String subject) {
  public static final String DEFAULT_CONTEXT = ".";

  public static QualifiedSubject of(String name) {
    if (!isQualified(name)) {
      return new QualifiedSubject(DEFAULT_CONTEXT, name);
    }
    int end = name.indexOf(':', 1);
    return end < 0
        ? new QualifiedSubject(name.substring(1), "")
        : new QualifiedSubject(name.substring(1, end), name.substring(end + 1));
  }

  public static boolean isQualified(String name) {
    return name.startsWith(":.");
  }

  public static String contextOf(String name) {
    return isQualified(name) ? of(name).context() : DEFAULT_CONTEXT;
  }

  /** What a name means in a context: one that is not qualified belongs to it. */
  public static String resolve(String context, String name) {
    return (isQualified(name) ? of(name) : new QualifiedSubject(context, name)).toString();
  }

  public static SchemaReference resolve(String context, SchemaReference reference) {
    return new SchemaReference(
        reference.name(), resolve(context, reference.subject()), reference.version());
  }

  /** A schema of a context, with references that mean the same anywhere. */
  public static SchemaText resolve(String context, SchemaText text) {
    return text.references().isEmpty()
        ? text
        : new SchemaText(
            text.type(),
            text.schema(),
            text.references().stream().map(it -> resolve(context, it)).toList());
  }

  /** As it is stored: the default context is left out. */
  @Override
  public String toString() {
    return context.equals(DEFAULT_CONTEXT) ? subject : ":" + context + ":" + subject;
  }
}
