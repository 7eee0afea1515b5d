package io.barnabas.registry.http;

/** Ends a request with {@code {"error_code":N,"message":"..."}}. */
public final class HttpError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int code;
  private final int retryAfterSeconds;

  /**
   * Creates an error for the client.
   *
   * @param code an HTTP status, optionally followed by two more digits, as in 40401
   */
  public HttpError(int code, String message) {
    this(code, message, 0);
  }

  /** Creates an error with a Retry-After header. */
  public HttpError(int code, String message, int retryAfterSeconds) {
    super(message, null, false, false);
    this.code = code;
    this.retryAfterSeconds = retryAfterSeconds;
  }

  int retryAfterSeconds() {
    return retryAfterSeconds;
  }

  public int code() {
    return code;
  }

  public int status() {
    return code < 1000 ? code : code / 100;
  }
}
