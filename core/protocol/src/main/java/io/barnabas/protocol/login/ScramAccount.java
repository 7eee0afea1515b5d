package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.util.OptionalLong;

/**
 * Says who somebody is that proves to know a password.
 *
 * @param expiresAtMs when the password ends, in milliseconds since 1970; empty for never
 */
public record ScramAccount(
    ScramCredential credential, Principal principal, OptionalLong expiresAtMs) {}
