package io.barnabas.protocol.login;

/** Somebody is not who it says it is. The message is for the client, and has nothing secret. */
public final class LoginRefusedException extends Exception {
  public LoginRefusedException(String message) {
    super(message);
  }

  /** With a reason that is for the server's log alone. */
  public LoginRefusedException(String message, Throwable reason) {
    super(message, reason);
  }

  /** All that is known of it, for the server's log. */
  public String reason() {
    Throwable cause = getCause();
    return getMessage() + (cause == null ? "" : ": " + cause.getMessage());
  }

  /** What Kafka says where more would tell an attacker which users there are. */
  public static LoginRefusedException ofMechanism(String mechanism, String reason) {
    return new LoginRefusedException(
        "Authentication failed during authentication due to invalid credentials with SASL mechanism "
            + mechanism,
        new LoginRefusedException(reason));
  }
}
