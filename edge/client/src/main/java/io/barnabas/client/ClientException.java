package io.barnabas.client;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Reports that a client can't do what it was asked for. The message is for the person at the
 * keyboard: what is wrong, where, and what to do about it.
 *
 * <pre>{@code
 * try {
 *   barnabas.send("orders", order.customer(), order);
 * } catch (ClientException e) {
 *   System.err.println(e.getMessage());
 * }
 * }</pre>
 */
public class ClientException extends RuntimeException {
  public ClientException(String message) {
    super(message);
  }

  public ClientException(String message, Throwable cause) {
    super(message, cause);
  }

  /** What went wrong in a stage, without the wrappings that stages put around it. */
  public static Throwable causeOf(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** The same, as an exception of this kind. */
  public static ClientException of(Throwable failure) {
    Throwable cause = causeOf(failure);
    return cause instanceof ClientException known
        ? known
        : new ClientException("unexpected: " + cause, cause);
  }

  /** True if the same attempt may succeed a moment later. */
  public boolean isRetriable() {
    return false;
  }
}
