package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.nio.charset.StandardCharsets;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The server's side of PLAIN (RFC 4616): a name and a password, in one token. */
public final class PlainServer implements ServerExchange {
  private final BiPredicate<String, String> passwords;
  private @Nullable Principal principal;

  /**
   * @param passwords whether a user has a password
   */
  public PlainServer(BiPredicate<String, String> passwords) {
    this.passwords = passwords;
  }

  /** The token has the identity to act as, the user's name and the password, with NUL between. */
  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    String[] parts = new String(token, StandardCharsets.UTF_8).split("\0", -1);
    if (parts.length != 3) {
      throw new LoginRefusedException(
          "Invalid SASL/PLAIN response: expected 3 tokens, got " + parts.length);
    }
    String user = parts[1];
    if (user.isEmpty()) {
      throw new LoginRefusedException("Authentication failed: username not specified");
    }
    if (parts[2].isEmpty()) {
      throw new LoginRefusedException("Authentication failed: password not specified");
    }
    if (!passwords.test(user, parts[2])) {
      throw new LoginRefusedException(
          "Authentication failed: Invalid username or password",
          new LoginRefusedException("it calls itself " + user));
    }
    if (!parts[0].isEmpty() && !parts[0].equals(user)) {
      throw new LoginRefusedException(
          "Authentication failed: Client requested an authorization id that is different from"
              + " username");
    }
    principal = Principal.ofUser(user);
    return new byte[0];
  }

  @Override
  public @Nullable Principal principal() {
    return principal;
  }
}
