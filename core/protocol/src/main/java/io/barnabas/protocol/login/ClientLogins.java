package io.barnabas.protocol.login;

import java.util.concurrent.CompletionStage;

/** Begins the logins of one account. Any shard may ask; it does not wait. */
@FunctionalInterface
public interface ClientLogins {
  /**
   * Begins a login at a host. Where a ticket or token has to be fetched first, the stage completes
   * on another thread. It fails with {@link LoginRefusedException} if there is none to be had.
   */
  CompletionStage<ClientExchange> begin(String host);
}
