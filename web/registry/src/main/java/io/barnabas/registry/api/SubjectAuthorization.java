package io.barnabas.registry.api;

import static io.barnabas.schema.SchemaCatalog.topicOf;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.SubjectNames;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes access to a subject by its topic's ACLs. The check comes first, so unauthorized
 * callers do not learn whether the subject exists.
 */
final class SubjectAuthorization {
  private SubjectAuthorization() {}

  /** Authorizes the operation on the subject in the path, and returns the subject's name. */
  static String subject(Request request, Operation operation) {
    return require(request, operation, Parameters.qualified(request, request.path("subject")));
  }

  /**
   * Resolves an alias and authorizes the operation on its target. Permission on the alias alone is
   * not enough.
   */
  static String target(Request request, Operation operation, String name, RegistryState state) {
    String target = Settings.target(state, name);
    return target.equals(name) ? name : require(request, operation, target);
  }

  /** Authorizes the operation, and returns the subject's name in its stored form. */
  static String require(Request request, Operation operation, String name) {
    String subject = SubjectNames.checked(name);
    request.caller().require(operation, ResourceType.TOPIC, topicOf(subject));
    return subject;
  }

  static boolean mayRead(Request request, String subject) {
    return request.caller().allows(Operation.DESCRIBE, ResourceType.TOPIC, topicOf(subject));
  }

  /**
   * The subject or context whose config or mode is read; null for the default context. Reading a
   * context's settings needs no permission.
   */
  static @Nullable String scopeToRead(Request request) {
    String scope = scope(request);
    return scope == null || SubjectNames.isContext(scope)
        ? scope
        : require(request, Operation.DESCRIBE, scope);
  }

  static @Nullable String scopeToAlter(Request request) {
    String scope = scope(request);
    if (scope == null || SubjectNames.isContext(scope)) {
      requireCluster(request);
      return scope;
    }
    return require(request, Operation.ALTER_CONFIGS, scope);
  }

  private static @Nullable String scope(Request request) {
    return SubjectNames.checkedScope(
        Parameters.qualified(request, request.names().getOrDefault("subject", "")));
  }

  static boolean mayAlterCluster(Request request) {
    return request
        .caller()
        .allows(Operation.ALTER_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  static void requireCluster(Request request) {
    request
        .caller()
        .require(Operation.ALTER_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** Describes the scope for the audit log. */
  static String describe(@Nullable String scope) {
    return scope == null
        ? "all subjects"
        : (SubjectNames.isContext(scope) ? "context " : "subject ") + scope;
  }
}
