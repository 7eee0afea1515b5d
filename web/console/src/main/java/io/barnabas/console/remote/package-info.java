/** Reaches other clusters than that of the broker which the console runs in. */
@NullMarked
package io.barnabas.console.remote;

import org.jspecify.annotations.NullMarked;
