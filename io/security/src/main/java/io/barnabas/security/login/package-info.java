/** Credentials of this process, as settings and files have them, and logins made of them. */
@NullMarked
package io.barnabas.security.login;

import org.jspecify.annotations.NullMarked;
