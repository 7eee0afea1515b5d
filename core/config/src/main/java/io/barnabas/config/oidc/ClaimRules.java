package io.barnabas.config.oidc;

import java.util.Map;
import java.util.Set;

/**
 * How the console turns an identity provider's claims into a user.
 *
 * @param groupsClaim empty to ignore groups
 * @param required the claims that a user must have, each with its accepted values
 */
public record ClaimRules(
    String userClaim,
    String userPrefix,
    String groupsClaim,
    MissingGroups missingGroups,
    Map<String, Set<String>> required,
    boolean allowsUnverifiedEmail) {}
