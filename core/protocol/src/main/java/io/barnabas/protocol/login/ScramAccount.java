package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.util.List;
import java.util.OptionalLong;

/**
 * Says who somebody is that proves to know a password.
 *
 * @param credentials any of them will do; at least one, and all with one salt
 * @param expiresAtMs when the password ends, in milliseconds since 1970; empty for never
 */
public record ScramAccount(
    List<ScramCredential> credentials, Principal principal, OptionalLong expiresAtMs) {}
