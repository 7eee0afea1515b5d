package io.barnabas.console.audit;

import io.barnabas.client.ClientException;

/** Thrown when a change was sent to another service, and its outcome is unknown. */
public final class UnconfirmedChangeException extends ClientException {
  private static final String ADVICE =
      ". The change may still be applied; check before you repeat it";

  private static final long serialVersionUID = 1;

  public UnconfirmedChangeException(String failure) {
    super(failure.replaceFirst("\\.$", "") + ADVICE);
  }
}
