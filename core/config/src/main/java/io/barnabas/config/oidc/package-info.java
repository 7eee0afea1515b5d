/** The settings of single sign-on, which the broker and the console both read. */
@NullMarked
package io.barnabas.config.oidc;

import org.jspecify.annotations.NullMarked;
