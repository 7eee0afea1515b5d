package io.barnabas.registry.store;

/** The registry refuses a request, or can't answer it now. The message is for the client. */
public final class RegistryException extends RuntimeException {
  private final RegistryError error;

  RegistryException(RegistryError error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  public RegistryError error() {
    return error;
  }
}
