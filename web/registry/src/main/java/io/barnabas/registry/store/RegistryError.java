package io.barnabas.registry.store;

/** The registry's {@code error_code}s. The first three digits are the HTTP status. */
public enum RegistryError {
  BAD_REQUEST(400),
  SUBJECT_NOT_FOUND(40401),
  VERSION_NOT_FOUND(40402),
  SCHEMA_NOT_FOUND(40403),
  SUBJECT_SOFT_DELETED(40404),
  SUBJECT_NOT_SOFT_DELETED(40405),
  VERSION_SOFT_DELETED(40406),
  VERSION_NOT_SOFT_DELETED(40407),
  CONFIG_NOT_SET(40408),
  MODE_NOT_SET(40409),
  INCOMPATIBLE_SCHEMA(409),
  UNSUPPORTED(422),
  INVALID_SCHEMA(42201),
  INVALID_VERSION(42202),
  INVALID_LEVEL(42203),
  INVALID_MODE(42204),
  NOT_PERMITTED(42205),
  REFERENCE_EXISTS(42206),
  INVALID_SUBJECT(42208),
  SCHEMA_TOO_LARGE(42209),
  STORE_ERROR(50001),
  OUTCOME_UNKNOWN(50002),
  UNAVAILABLE(50301),
  CONTEXT_NOT_EMPTY(42211);

  private final int code;

  RegistryError(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public int status() {
    return code < 1000 ? code : code / 100;
  }

  public RegistryException because(String message) {
    return new RegistryException(this, message);
  }
}
