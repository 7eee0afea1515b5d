/** The log of a broker's process: its terminal, server.log and audit.log. */
@NullMarked
package io.barnabas.server.logging;

import org.jspecify.annotations.NullMarked;
