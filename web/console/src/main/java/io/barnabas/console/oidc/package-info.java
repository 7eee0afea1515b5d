/** Authenticates users with an OpenID Connect provider. */
@NullMarked
package io.barnabas.console.oidc;

import org.jspecify.annotations.NullMarked;
