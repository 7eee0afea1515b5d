package io.barnabas.broker.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.MissingGroups;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jose4j.base64url.Base64Url;
import org.jose4j.json.JsonUtil;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the groups of a bearer token that a listener's verifier or plugin has accepted already.
 * Thread-safe.
 */
public final class TokenGroups {
  private static final Logger log = LoggerFactory.getLogger(TokenGroups.class);
  private static final Pattern BEARER = Pattern.compile("(?i)\u0001auth=\\s*bearer +([^\u0001]*)");

  /** A check reads all ACLs, so a user is checked once for each version of them. */
  private static final int MAX_CHECKED_USERS = 1_000;

  private static final int MAX_WARNINGS = 100;

  private final String listener;
  private final String claim;
  private final String subjectClaim;
  private final MissingGroups missing;
  private final boolean hasTokensInPlain;
  private final Supplier<Acls> acls;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final Set<String> checked = new HashSet<>();
  private Acls checkedAcls = Acls.NONE;
  private boolean hasGroupDenials;

  public TokenGroups(BrokerConfig config, String listener, Supplier<Acls> acls) {
    this.listener = listener;
    this.acls = acls;
    claim = config.authorizer().isEmpty() ? "" : setting(config, listener, "groups.claim.name");
    subjectClaim = setting(config, listener, "sub.claim.name");
    missing = MissingGroups.of(config, listener);
    hasTokensInPlain =
        Objects.toString(config.textOf(listener, "PLAIN", "sasl.server.callback.handler.class"), "")
            .contains("OauthOverPlain");
  }

  private static String setting(BrokerConfig config, String listener, String name) {
    return Objects.toString(config.textOf(listener, "OAUTHBEARER", "sasl.oauthbearer." + name), "")
        .strip();
  }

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

  /** An opaque token, which only a plugin accepts, counts as one without the claim. */
  public UserGroups of(String token) {
    if (claim.isEmpty()) {
      return UserGroups.NONE;
    }
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return missing.groups();
    }
    try {
      Map<String, Object> claims = JsonUtil.parseJson(Base64Url.decodeToUtf8String(parts[1]));
      Optional<UserGroups> groups = UserGroups.fromClaims(claims, claim);
      if (groups.isEmpty() && missing != MissingGroups.IGNORE) {
        warnIfRestricted(String.valueOf(claims.get(subjectClaim)), claims.keySet());
      }
      return groups.orElse(missing.groups());
    } catch (JoseException _) {
      return UserGroups.UNKNOWN;
    }
  }

  /** Strimzi's plugin for PLAIN logs in the provider's users, but the broker sees no token. */
  public UserGroups ofPlainLogin() {
    return hasTokensInPlain ? of("") : UserGroups.NONE;
  }

  private void warnIfRestricted(String user, Set<String> claimNames) {
    Acls now = acls.get();
    if (warned.size() < MAX_WARNINGS
        && !warned.contains(user)
        && needsCheck(user, now)
        && UserGroups.UNKNOWN.restrict(Principal.ofUser(user), now)
        && warned.add(user)) {
      log.warn(
          "The token of User:{} at the listener {} has no claim {}, but only {}. Have the identity provider put the groups into access tokens, or set sasl.oauthbearer.groups.claim.name. {}",
          user,
          listener,
          claim,
          new TreeSet<>(claimNames),
          missing.consequence());
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized boolean needsCheck(String user, Acls now) {
    if (now != checkedAcls) {
      checkedAcls = now;
      checked.clear();
      hasGroupDenials = UserGroups.UNKNOWN.areDeniedAnything(now);
    }
    return hasGroupDenials && checked.size() < MAX_CHECKED_USERS && checked.add(user);
  }
}
