/** Reads the addresses that users give the console, and calls them. */
@Internal
@NullMarked
package io.barnabas.console.outgoing;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
