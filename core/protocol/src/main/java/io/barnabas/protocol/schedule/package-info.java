/** What schedule topics store, and what their leaders report. */
@Internal
@NullMarked
package io.barnabas.protocol.schedule;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
