/** Log levels that change at run time, and the form of log lines. */
@NullMarked
package io.barnabas.observability.logging;

import org.jspecify.annotations.NullMarked;
