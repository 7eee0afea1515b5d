package io.barnabas.protocol.login;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One login as the client sees it. */
public interface ClientExchange {
  /** The SASL mechanism, as the handshake names it. */
  String mechanism();

  /** The user name, for error messages; empty if the mechanism has no password. */
  default String user() {
    return "";
  }

  /** The token that begins it. */
  byte[] first();

  /**
   * Answers the server's next token.
   *
   * @throws LoginRefusedException if the server is not who it says it is
   */
  byte[] answer(byte[] token) throws LoginRefusedException;

  /** As {@link #answer}. A plugin's completes on a thread of its own. */
  default CompletionStage<byte[]> answerLater(byte[] token) throws LoginRefusedException {
    return CompletableFuture.completedStage(answer(token));
  }

  /** Whether the server's last token was the end. */
  boolean isComplete();
}
