/** Starts the web console and the metrics port beside a broker. */
@NullMarked
package io.barnabas.server.console;

import org.jspecify.annotations.NullMarked;
