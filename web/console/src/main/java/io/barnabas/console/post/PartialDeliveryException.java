package io.barnabas.console.post;

import java.io.IOException;
import java.util.List;

/** Thrown when the mail server accepts some of an email's recipients and rejects the others. */
final class PartialDeliveryException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient List<String> deferred;

  PartialDeliveryException(String message, List<String> deferred) {
    super(message);
    this.deferred = deferred;
  }

  /** The recipients that were rejected temporarily (4xx), for example by greylisting. */
  List<String> deferred() {
    return deferred;
  }
}
