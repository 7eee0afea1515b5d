package io.barnabas.broker.access;

import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Calls an authorizer plugin in advance, as Kafka would call it, for the resources that a request
 * names. The handler can then read the decisions without blocking. Resources that are discovered
 * later, such as a group's topics, go through {@link Rights#decide}. Each check returns true if
 * everything is allowed.
 */
record AuthorizationPrefetch(
    RequiredPermissions<?> needs,
    AuthorizationDecisions verdicts,
    AccessControl control,
    Principal principal,
    short version) {

  @SuppressWarnings("unchecked") // the request's class matches its API
  boolean run(Message request) {
    Operation shortcut = needs.shortcut();
    return (shortcut != null && suffices(shortcut))
        || ((RequiredPermissions<Message>) needs).prefetch().test(request, this);
  }

  boolean one(ResourceType type, @Nullable String name) {
    return name != null && verdicts.allows(needs.operationOn(type), type, name, Audit.ALL);
  }

  boolean each(ResourceType type, @Nullable List<String> names) {
    return names == null || verdicts.ask(needs.operationOn(type), type, names, Audit.ALL);
  }

  <T> boolean topics(@Nullable List<T> topics, Function<T, @Nullable String> name) {
    return topics(topics, name, _ -> Uuid.ZERO);
  }

  <T> boolean topics(
      @Nullable List<T> topics, Function<T, @Nullable String> name, Function<T, Uuid> id) {
    if (topics == null) {
      return true;
    }
    List<String> names = names(topics, name, id);
    List<String> targets =
        needs.operationOn(TOPIC) == Operation.WRITE ? control.scheduleTargets(names) : List.of();
    if (!targets.isEmpty()) {
      each(TOPIC, targets);
    }
    return each(TOPIC, names);
  }

  /** Leaves out unknown topic ids. */
  <T> List<String> names(List<T> topics, Function<T, @Nullable String> name, Function<T, Uuid> id) {
    return topics.stream()
        .map(it -> control.topicName(name.apply(it), id.apply(it)))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Checks every part of a request, even after a denial. */
  <T> boolean all(List<T> parts, Predicate<T> check) {
    return Sifted.of(parts, check).refused().isEmpty();
  }

  boolean cluster() {
    return one(CLUSTER, CLUSTER_NAME);
  }

  boolean cluster(Operation operation) {
    return verdicts.allows(operation, CLUSTER, CLUSTER_NAME, Audit.ALL);
  }

  /**
   * Checks a cluster permission without auditing a denial, because a narrower permission is also
   * sufficient.
   */
  boolean suffices(Operation operation) {
    return verdicts.allows(operation, CLUSTER, CLUSTER_NAME, Audit.ALLOWED);
  }
}
