/** Parses the URLs that users configure in the console, and sends HTTP requests to them. */
@NullMarked
package io.barnabas.console.outgoing;

import org.jspecify.annotations.NullMarked;
