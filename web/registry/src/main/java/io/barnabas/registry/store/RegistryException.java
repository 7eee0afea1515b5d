package io.barnabas.registry.store;

/**
 * Thrown when the registry rejects a request or is temporarily unavailable. The message is for the
 * client.
 */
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
