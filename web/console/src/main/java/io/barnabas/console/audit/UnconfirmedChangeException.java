package io.barnabas.console.audit;

import io.barnabas.client.ClientException;

/** Thrown when a change was sent to another service, and its outcome is unknown. */
public final class UnconfirmedChangeException extends ClientException {
  private static final String ADVICE =
      ". The change may still be applied; check before you repeat it";

  private static final long serialVersionUID = 1;

  public UnconfirmedChangeException(String failure) {
    this(failure.replaceFirst("\\.$", ""), ADVICE);
  }

  private UnconfirmedChangeException(String failure, String advice) {
    super(failure + advice);
  }

  /** For a change that has ended halfway, and says how far it came. */
  public static UnconfirmedChangeException ofPart(String outcome) {
    return new UnconfirmedChangeException(outcome, "");
  }
}
