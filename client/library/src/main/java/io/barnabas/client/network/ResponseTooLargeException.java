package io.barnabas.client.network;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A broker's response is larger than its client has memory for.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ResponseTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  public ResponseTooLargeException(long bytes, int maxBytes) {
    super("a response of " + bytes + " bytes is too large: the memory here allows " + maxBytes);
  }

  /** Whether this exception type is in the failure's cause chain. */
  public static boolean isBehind(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof ResponseTooLargeException || isBehind(failure.getCause()));
  }
}
