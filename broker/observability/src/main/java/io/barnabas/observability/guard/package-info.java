/** Protects the HTTP servers against cross-site requests and password guessing. */
@Internal
@NullMarked
package io.barnabas.observability.guard;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
