package io.barnabas.broker.request;

import io.barnabas.protocol.Message;

/**
 * Answers one API. Called on the shard of the connection that the request came by; a handler has no
 * state but what it was constructed with.
 */
@FunctionalInterface
public interface ApiHandler<Q extends Message> {
  /** Answers the call once, now or later. */
  void handle(Call<Q> call);
}
