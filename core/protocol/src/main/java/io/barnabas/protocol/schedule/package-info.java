/** What schedule topics store, and what their leaders report. */
@NullMarked
package io.barnabas.protocol.schedule;

import org.jspecify.annotations.NullMarked;
