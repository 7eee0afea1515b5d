package io.barnabas.registry.api;

import static io.barnabas.schema.SchemaCatalog.topicOf;

import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.SubjectNames;
import org.jspecify.annotations.Nullable;

/** A subject has the ACLs of its topic. They are checked before it is told whether it exists. */
final class SubjectRights {
  private SubjectRights() {}

  /** The name in the path, if the caller may do that with it. */
  static String subject(Request request, Operation operation) {
    return require(request, operation, Parameters.qualified(request, request.path("subject")));
  }

  /** The subject that a name stands for. An alias gives no right to its target. */
  static String target(Request request, Operation operation, String name, RegistryState state) {
    String target = Settings.target(state, name);
    return target.equals(name) ? name : require(request, operation, target);
  }

  /** Gives the name as it is stored. */
  static String require(Request request, Operation operation, String name) {
    String subject = SubjectNames.checked(name);
    request.caller().require(operation, ResourceType.TOPIC, topicOf(subject));
    return subject;
  }

  static boolean mayRead(Request request, String subject) {
    return request.caller().allows(Operation.DESCRIBE, ResourceType.TOPIC, topicOf(subject));
  }

  /** Whose config or mode is read; null for the default context. All may read those of contexts. */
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

  /** For the audit log. */
  static String describe(@Nullable String scope) {
    return scope == null
        ? "all subjects"
        : (SubjectNames.isContext(scope) ? "context " : "subject ") + scope;
  }
}
