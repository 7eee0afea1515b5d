package io.barnabas.security.login;

import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Begins logins for which another service has to be asked first, each on a thread of its own. */
interface FetchedLogins extends ClientLogins {
  /** Begins one, and blocks for it. */
  ClientExchange fetch(String host) throws LoginRefusedException;

  @Override
  default CompletionStage<ClientExchange> begin(String host) {
    CompletableFuture<ClientExchange> begun = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("login")
        .start(
            () -> {
              try {
                begun.complete(fetch(host));
              } catch (Throwable e) {
                begun.completeExceptionally(e);
              }
            });
    return begun;
  }
}
