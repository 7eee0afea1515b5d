/** Delegation tokens (KIP-48): passwords for a while, which a user hands to its jobs. */
@NullMarked
package io.barnabas.config.token;

import org.jspecify.annotations.NullMarked;
