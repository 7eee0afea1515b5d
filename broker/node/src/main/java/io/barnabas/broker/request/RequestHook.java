package io.barnabas.broker.request;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;

/**
 * Lets a feature see the requests of one API before the API's handler does. APIs without a hook pay
 * nothing.
 *
 * @param <Q> the request class of {@code key}
 */
public record RequestHook<Q extends Message>(ApiKey key, Interceptor<Q> interceptor) {
  /**
   * Called on the connection's shard. An interceptor that responds itself must check {@link
   * Call#rights}.
   */
  @FunctionalInterface
  public interface Interceptor<Q extends Message> {
    /** Responds to the call, or passes it to {@code next}. */
    void handle(Call<Q> call, ApiHandler<Q> next);
  }

  ServedApi<Q> around(ServedApi<?> api) {
    @SuppressWarnings("unchecked") // the request's class matches its API
    ApiHandler<Q> next = (ApiHandler<Q>) api.handler();
    return new ServedApi<>(
        key, api.lowestVersion(), api.highestVersion(), call -> interceptor.handle(call, next));
  }
}
