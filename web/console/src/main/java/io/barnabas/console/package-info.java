/** The web console, and the metrics that other programs read. */
@NullMarked
package io.barnabas.console;

import org.jspecify.annotations.NullMarked;
