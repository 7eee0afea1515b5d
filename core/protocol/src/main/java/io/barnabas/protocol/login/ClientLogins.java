package io.barnabas.protocol.login;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Begins the logins of one account. Any shard may ask; it does not wait. */
@FunctionalInterface
public interface ClientLogins {
  /**
   * Begins a login at a host. Where a ticket or token has to be fetched first, the stage completes
   * on another thread. It fails with {@link LoginRefusedException} if there is none to be had.
   */
  CompletionStage<ClientExchange> begin(String host);

  /** The logins that a connection tries in turn, while a server refuses them. */
  default List<ClientLogins> inTurn() {
    return List.of(this);
  }
}
