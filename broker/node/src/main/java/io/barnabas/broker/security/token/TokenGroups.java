package io.barnabas.broker.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.acl.UserGroups;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.List;
import java.util.regex.Pattern;
import org.jose4j.base64url.Base64Url;
import org.jose4j.json.JsonUtil;
import org.jose4j.lang.JoseException;

/** Reads the groups of a bearer token that our verifier or a plugin has accepted already. */
@Internal
public final class TokenGroups {
  private static final Pattern BEARER = Pattern.compile("(?i)\u0001auth=\\s*bearer +([^\u0001]*)");

  private TokenGroups() {}

  /** The token of a client's first OAUTHBEARER message (RFC 7628). */
  public static String tokenIn(byte[] message) throws LoginRefusedException {
    List<String> tokens =
        BEARER
            .matcher(new String(message, UTF_8))
            .results()
            .map(it -> it.group(1).strip())
            .toList();
    // With two tokens, one could be verified while the other supplies the groups.
    if (tokens.size() != 1) {
      throw new LoginRefusedException("An OAUTHBEARER message must have exactly one token");
    }
    return tokens.getFirst();
  }

  /** An opaque token, which only a plugin accepts, has no groups. */
  public static UserGroups of(String token, String claim) {
    String[] parts = token.split("\\.", -1);
    if (claim.isEmpty() || parts.length != 3) {
      return UserGroups.NONE;
    }
    try {
      return UserGroups.fromClaims(
              JsonUtil.parseJson(Base64Url.decodeToUtf8String(parts[1])), claim)
          .orElse(UserGroups.NONE);
    } catch (JoseException _) {
      return UserGroups.UNKNOWN;
    }
  }
}
