package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** One client's login as the server sees it: tokens in, tokens out, until it is known who it is. */
public interface ServerExchange {
  /**
   * Answers the client's next token.
   *
   * @throws LoginRefusedException if it is refused
   */
  byte[] answer(byte[] token) throws LoginRefusedException;

  /** Who the client is; null until that is known. */
  @Nullable Principal principal();

  /** What has become of the credential with which a client has logged in. */
  enum Standing {
    VALID,
    CHANGED,
    DELETED
  }

  /** Looks the credential up again. Only for a known client. */
  default Standing standing() {
    return Standing.VALID;
  }

  /** When the credential ends, in milliseconds since 1970; empty for never. */
  default OptionalLong expiresAtMs() {
    return OptionalLong.empty();
  }

  /** Whether the client's last token gets no answer, unless it came in a request. */
  default boolean endsSilently() {
    return false;
  }

  /** The name that a known client has proved, before any rule has shortened it. */
  default String authorizationId() {
    return Objects.requireNonNull(principal()).name();
  }
}
