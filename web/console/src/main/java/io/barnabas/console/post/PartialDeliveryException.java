package io.barnabas.console.post;

import java.io.IOException;
import java.util.List;

/** Says that a mail has reached some of its receivers, and that the server refused the others. */
final class PartialDeliveryException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient List<String> deferred;

  PartialDeliveryException(String message, List<String> deferred) {
    super(message);
    this.deferred = deferred;
  }

  /** Those that were refused for now (4xx), as greylisting does. */
  List<String> deferred() {
    return deferred;
  }
}
