/** Parses the URLs that users configure in the console, and sends HTTP requests to them. */
@Internal
@NullMarked
package io.barnabas.console.outgoing;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
