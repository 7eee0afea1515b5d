/** Tokens that somebody else has signed: JWTs, and the keys they are checked with. */
@NullMarked
package io.barnabas.broker.security.token;

import org.jspecify.annotations.NullMarked;
