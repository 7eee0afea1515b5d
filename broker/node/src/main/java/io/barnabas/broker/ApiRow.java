package io.barnabas.broker;

import io.barnabas.broker.access.ApiPermissions;
import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.ServedApi;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ApiKey;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Says of one API who serves it, from which version on, and with which handler.
 *
 * @param server what has such a handler: a broker, a controller or both
 * @param condition whether one serves it
 * @param permissions what its senders need, in the rows that {@link ServedApis} lists
 */
public record ApiRow<P extends NodeParts>(
    Class<P> server,
    ApiKey key,
    int lowestVersion,
    Function<P, ApiHandler<?>> handler,
    Predicate<P> condition,
    List<Permission> permissions) {

  /** An API of the listeners that clients use. */
  static ApiRow<BrokerParts> broker(ApiKey key, Function<BrokerParts, ApiHandler<?>> handler) {
    return new ApiRow<>(BrokerParts.class, key, key.lowestVersion(), handler, _ -> true, List.of());
  }

  /** An API of the controllers' listeners. */
  static ApiRow<ControllerParts> controller(
      ApiKey key, Function<ControllerParts, ApiHandler<?>> handler) {
    return new ApiRow<>(
        ControllerParts.class, key, key.lowestVersion(), handler, _ -> true, List.of());
  }

  /** An API of the listeners that clients use, where there is a quorum of controllers. */
  static ApiRow<BrokerParts> quorum(ApiKey key, Function<ActiveController, ApiHandler<?>> handler) {
    return broker(key, it -> handler.apply(it.leader().orElseThrow()))
        .when(it -> it.leader().isPresent());
  }

  /** An API of the controllers' listeners, where they are a quorum. */
  static ApiRow<ControllerParts> voter(
      ApiKey key, Function<ControllerParts, ApiHandler<?>> handler) {
    return controller(key, handler).when(it -> it.quorum().isPresent());
  }

  /** An API of all listeners. */
  static ApiRow<NodeParts> both(ApiKey key, Function<NodeParts, ApiHandler<?>> handler) {
    return new ApiRow<>(NodeParts.class, key, key.lowestVersion(), handler, _ -> true, List.of());
  }

  /** A right that somebody needs, or one of several that will do. */
  public record Permission(Operation operation, ResourceType type) {}

  /** Fills in the declared permissions. Rows that are only served skip this, for a fast start. */
  ApiRow<P> withPermissions() {
    List<Permission> declared =
        ApiPermissions.list(key, server == ControllerParts.class, Permission::new);
    return new ApiRow<>(server, key, lowestVersion, handler, condition, declared);
  }

  /** The same without its first versions. */
  ApiRow<P> since(int version) {
    return new ApiRow<>(server, key, version, handler, condition, permissions);
  }

  /** The same, served only by some nodes. */
  ApiRow<P> when(Predicate<P> serves) {
    return new ApiRow<>(server, key, lowestVersion, handler, serves, permissions);
  }

  boolean isServedBy(NodeParts node) {
    return server.isInstance(node) && condition.test(server.cast(node));
  }

  ServedApi<?> serve(NodeParts node) {
    return ServedApi.since(lowestVersion, key, handler.apply(server.cast(node)));
  }
}
