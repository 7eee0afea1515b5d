package io.barnabas.schema;

/**
 * A subject and its context, written {@code :.context:subject}. Each context has its own ids.
 *
 * @param context the context's name, with its leading dot
 * @param subject empty to refer to the context itself
 */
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

  /** Qualifies a name with the context, unless it is already qualified. */
  public static String resolve(String context, String name) {
    return (isQualified(name) ? of(name) : new QualifiedSubject(context, name)).toString();
  }

  public static SchemaReference resolve(String context, SchemaReference reference) {
    return new SchemaReference(
        reference.name(), resolve(context, reference.subject()), reference.version());
  }

  /** Qualifies a schema's references with the context. */
  public static SchemaText resolve(String context, SchemaText text) {
    return text.references().isEmpty()
        ? text
        : new SchemaText(
            text.type(),
            text.schema(),
            text.references().stream().map(it -> resolve(context, it)).toList());
  }

  /** The stored form of the name, which omits the default context. */
  @Override
  public String toString() {
    return context.equals(DEFAULT_CONTEXT) ? subject : ":" + context + ":" + subject;
  }
}
