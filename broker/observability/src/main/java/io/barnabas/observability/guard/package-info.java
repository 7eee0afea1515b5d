/** Protects the HTTP servers against cross-site requests and password guessing. */
@NullMarked
package io.barnabas.observability.guard;

import org.jspecify.annotations.NullMarked;
