package io.barnabas.console.oidc;

import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.ClaimRules;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the identity provider says about a user, in a verified ID token and in userinfo. */
record UserClaims(ClaimRules rules, Map<String, Object> claims) {
  private static final String EMAIL = "email";

  /** Microsoft Entra has only the second, an optional claim. */
  private static final List<String> EMAIL_FLAGS = List.of("email_verified", "xms_edov");

  private static final String GOOGLE = "https://accounts.google.com";

  /** The claims that the login needs, and that userinfo may still supply. */
  Set<String> missing() {
    Set<String> missing = new TreeSet<>(rules.required().keySet());
    missing.add(rules.userClaim());
    missing.removeIf(it -> claims.get(it) != null);
    if (needsVerifiedEmail() && first(EMAIL_FLAGS).isEmpty()) {
      missing.add(EMAIL_FLAGS.getFirst());
    }
    if (groups().isEmpty()) {
      missing.add(rules.groupsClaim());
    }
    return missing;
  }

  /** Adds the claims of userinfo. Those of the ID token take precedence. */
  UserClaims with(Map<String, Object> userInfo) {
    Map<String, Object> added = new HashMap<>(userInfo);
    if (claims.get(EMAIL) != null && !Objects.equals(claims.get(EMAIL), added.get(EMAIL))) {
      // The flags are about another address than the one that names the user.
      EMAIL_FLAGS.forEach(added::remove);
    }
    Map<String, Object> all = new HashMap<>(claims);
    added.forEach(all::putIfAbsent);
    return new UserClaims(rules, all);
  }

  Set<String> names() {
    return new TreeSet<>(claims.keySet());
  }

  /** Empty if the claim is absent. */
  Optional<UserGroups> groups() {
    return rules.groupsClaim().isEmpty()
        ? Optional.of(UserGroups.NONE)
        : UserGroups.fromClaims(claims, rules.groupsClaim());
  }

  /** A human-readable name, since the user's name may be an opaque id. */
  String person() {
    return Stream.of("preferred_username", EMAIL, "upn", "name", "cognito:username")
        .map(claims::get)
        .filter(String.class::isInstance)
        .findFirst()
        .map(Object::toString)
        .orElse(String.valueOf(claims.get(rules.userClaim())));
  }

  /**
   * The user's name, without the prefix.
   *
   * @throws LoginRefusedException if these claims do not admit the user
   */
  String checkedName() throws LoginRefusedException {
    Object claim = claims.get(rules.userClaim());
    String name = claim instanceof String || claim instanceof Number ? claim.toString() : "";
    if (name.isBlank()) {
      throw new LoginRefusedException(
          "the identity provider sent no claim %s. Set console.oidc.sub.claim.name to one of %s, or check console.oidc.scopes"
              .formatted(rules.userClaim(), names()));
    }
    checkRequired();
    if (needsVerifiedEmail()) {
      checkVerified(name);
    }
    if (!groups().orElse(UserGroups.NONE).isComplete()) {
      throw new LoginRefusedException(
          "the claim %s of %s is not a list of names, so ACLs that deny a group could be missed. Microsoft Entra omits the groups of a user who has more than 200: configure it to send only the groups assigned to the application, and assign every group that an ACL names. Only direct members then count"
              .formatted(rules.groupsClaim(), name));
    }
    return name;
  }

  private void checkRequired() throws LoginRefusedException {
    for (Map.Entry<String, Set<String>> required : rules.required().entrySet()) {
      Object value = claims.get(required.getKey());
      List<String> values =
          (value instanceof Collection<?> list ? list.stream() : Stream.ofNullable(value))
              .map(it -> String.valueOf(it))
              .toList();
      if (Collections.disjoint(values, required.getValue())) {
        throw new LoginRefusedException(
            "console.oidc.required.claims does not admit %s, whose claim %s is %s. Log in with another account"
                .formatted(person(), required.getKey(), Objects.toString(value, "missing")));
      }
    }
  }

  private boolean needsVerifiedEmail() {
    return rules.userClaim().equals(EMAIL) && !rules.allowsUnverifiedEmail();
  }

  private void checkVerified(String address) throws LoginRefusedException {
    Optional<String> flag = first(EMAIL_FLAGS);
    String problem;
    if (flag.isEmpty()) {
      problem =
          "the identity provider does not say whether it has verified the address %s. Have it send the claim email_verified (xms_edov at Microsoft Entra)"
              .formatted(address);
    } else if (!flag.get().matches("(?i)true|1")) {
      problem =
          "the identity provider has not verified the address %s. Verify it there"
              .formatted(address);
    } else if (isPersonalGoogleAccount(address)) {
      problem =
          "%s is a personal Google account, which may outlive the mailbox. Log in with a Google Workspace account"
              .formatted(address);
    } else {
      return;
    }
    throw new LoginRefusedException(
        problem
            + ", or choose another console.oidc.sub.claim.name. If only administrators can set addresses, set console.oidc.allow.unverified.email=true");
  }

  /** Google vouches only for Gmail and for the domains that it hosts, whatever the flag says. */
  private boolean isPersonalGoogleAccount(String address) {
    return GOOGLE.equals(claims.get("iss"))
        && claims.get("hd") == null
        && !address.toLowerCase(Locale.ROOT).matches(".*@(gmail|googlemail)\\.com");
  }

  private Optional<String> first(List<String> names) {
    return names.stream()
        .flatMap(it -> Stream.ofNullable(claims.get(it)))
        .map(Object::toString)
        .findFirst();
  }
}
