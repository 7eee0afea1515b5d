/** Rewinds groups and transactions when a partition continues without its newest records. */
@NullMarked
package io.barnabas.broker.rewind;

import org.jspecify.annotations.NullMarked;
