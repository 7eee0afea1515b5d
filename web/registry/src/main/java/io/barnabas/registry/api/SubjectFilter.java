package io.barnabas.registry.api;

import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.schema.QualifiedSubject;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects subjects by {@code subjectPrefix}, in one context or, with {@code :*:}, in all contexts.
 */
record SubjectFilter(Optional<String> context, String prefix) {
  static final String ALL_CONTEXTS = ":*:";

  /**
   * Reads {@code subjectPrefix}, which Confluent's Python client sends as {@code subject}.
   *
   * @param otherwise the filter to use if the request has neither a prefix nor a context
   */
  static SubjectFilter of(Request request, String otherwise) {
    String given =
        Stream.concat(
                request.parameters("subjectPrefix").stream(),
                request.parameters("subject").stream())
            .findFirst()
            .orElse(request.names().containsKey("context") ? "" : otherwise);
    if (given.startsWith(ALL_CONTEXTS)) {
      return new SubjectFilter(Optional.empty(), given.substring(ALL_CONTEXTS.length()));
    }
    QualifiedSubject parts = QualifiedSubject.of(Parameters.qualified(request, given));
    return new SubjectFilter(Optional.of(parts.context()), parts.subject());
  }

  /** The matching subjects, sorted by name. */
  Stream<String> subjectsIn(RegistryState state) {
    return context
        .map(it -> state.subjects(it, prefix))
        .orElseGet(() -> state.subjects("").filter(this::matches));
  }

  boolean matches(String name) {
    QualifiedSubject parts = QualifiedSubject.of(name);
    return parts.subject().startsWith(prefix)
        && context.orElse(parts.context()).equals(parts.context());
  }
}
