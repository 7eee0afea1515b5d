package io.barnabas.broker.access;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One API's entry in {@link ApiPermissions}.
 *
 * @param shortcut an operation on the cluster that suffices in place of the listed permissions
 * @param prefetch asks a plugin about the resources that a request names; true if all are allowed
 */
record RequiredPermissions<Q>(
    List<Need> listed,
    @Nullable Operation shortcut,
    BiPredicate<Q, AuthorizationPrefetch> prefetch) {

  record Need(Operation operation, ResourceType type) {}

  private static <Q> RequiredPermissions<Q> of(
      Operation operation, ResourceType type, BiPredicate<Q, AuthorizationPrefetch> prefetch) {
    return new RequiredPermissions<>(List.of(new Need(operation, type)), null, prefetch);
  }

  static <Q> RequiredPermissions<Q> nothing() {
    return new RequiredPermissions<>(List.of(), null, (_, _) -> true);
  }

  /**
   * Requires the operation on resources that {@link #namedBy} selects, or that the handler finds
   * later.
   */
  static <Q> RequiredPermissions<Q> on(Operation operation, ResourceType type) {
    return of(operation, type, (_, _) -> true);
  }

  static <Q> RequiredPermissions<Q> on(
      Operation operation, ResourceType type, Function<Q, @Nullable String> name) {
    return of(operation, type, (it, ask) -> ask.one(type, name.apply(it)));
  }

  static <Q> RequiredPermissions<Q> onEach(
      Operation operation, ResourceType type, Function<Q, @Nullable List<String>> names) {
    return of(operation, type, (it, ask) -> ask.each(type, names.apply(it)));
  }

  static <Q> RequiredPermissions<Q> onCluster(Operation operation) {
    return of(operation, ResourceType.CLUSTER, (_, ask) -> ask.cluster());
  }

  static <Q, T> RequiredPermissions<Q> onTopics(
      Operation operation, Function<Q, List<T>> topics, Function<T, @Nullable String> name) {
    return onTopics(operation, topics, name, _ -> Uuid.ZERO);
  }

  static <Q, T> RequiredPermissions<Q> onTopics(
      Operation operation,
      Function<Q, List<T>> topics,
      Function<T, @Nullable String> name,
      Function<T, Uuid> id) {
    return of(operation, ResourceType.TOPIC, (it, ask) -> ask.topics(topics.apply(it), name, id));
  }

  /**
   * Adds another requirement. As in Kafka, a plugin is called for {@code next} only if it has
   * granted the earlier permissions.
   */
  RequiredPermissions<Q> and(RequiredPermissions<Q> next) {
    List<Need> all = Stream.concat(listed.stream(), next.listed.stream()).toList();
    return new RequiredPermissions<>(all, shortcut, prefetch.and(next.prefetch));
  }

  /** Replaces the prefetch, where the resources depend on a request's version or content. */
  <R> RequiredPermissions<R> namedBy(BiPredicate<R, AuthorizationPrefetch> selection) {
    return new RequiredPermissions<>(listed, shortcut, selection);
  }

  RequiredPermissions<Q> orOnCluster(Operation operation) {
    return new RequiredPermissions<>(listed, operation, prefetch);
  }

  /** The first operation that is listed for a type. An undeclared type fails the request. */
  Operation operationOn(ResourceType type) {
    for (Need need : listed) {
      if (need.type() == type) {
        return need.operation();
      }
    }
    throw new IllegalStateException("No permission on " + type + " is declared in " + listed);
  }
}
