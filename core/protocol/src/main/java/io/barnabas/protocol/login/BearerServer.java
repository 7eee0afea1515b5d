package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server's side of OAUTHBEARER (RFC 7628): a token, which somebody else has signed. */
public final class BearerServer implements ServerExchange {
  private static final String REFUSAL = "{\"status\":\"invalid_token\"}";

  /**
   * Perhaps an identity to act as, then pairs, each with the sign 1 behind it. Going back would
   * take stack for each pair.
   */
  private static final Pattern FIRST =
      Pattern.compile("[ny],(?:a=([^,]*))?,\u0001(?:[A-Za-z]+=[^\u0001]*+\u0001)*+\u0001");

  private static final Pattern TOKEN = Pattern.compile("\u0001auth=[Bb]earer ([^\u0001]+)\u0001");

  private final TokenVerifier verifier;
  private TokenVerifier.@Nullable Token token;
  private @Nullable LoginRefusedException refusal;

  public BearerServer(TokenVerifier verifier) {
    this.verifier = verifier;
  }

  /** Who is refused is told so in an answer, and has to send something before it is closed. */
  @Override
  public byte[] answer(byte[] message) throws LoginRefusedException {
    String text = new String(message, StandardCharsets.UTF_8);
    Matcher first = FIRST.matcher(text);
    Matcher bearer = TOKEN.matcher(text);
    if (refusal != null) {
      throw new LoginRefusedException(REFUSAL, refusal);
    }
    if (!first.matches() || !bearer.find()) {
      throw new LoginRefusedException("Invalid OAUTHBEARER client first message");
    }
    try {
      token = check(verifier.verify(bearer.group(1)), first.group(1));
      return new byte[0];
    } catch (LoginRefusedException e) {
      refusal = e;
      return REFUSAL.getBytes(StandardCharsets.UTF_8);
    }
  }

  private static TokenVerifier.Token check(TokenVerifier.Token given, @Nullable String actsAs)
      throws LoginRefusedException {
    if (actsAs != null && !actsAs.isEmpty() && !actsAs.equals(given.subject())) {
      throw new LoginRefusedException("The authorization id differs from the token's principal");
    }
    return given;
  }

  @Override
  public @Nullable Principal principal() {
    return token == null ? null : Principal.ofUser(token.subject());
  }

  @Override
  public OptionalLong expiresAtMs() {
    return token == null ? OptionalLong.empty() : OptionalLong.of(token.expiresAtMs());
  }
}
