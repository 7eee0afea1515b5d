/** Adds up the metrics of a whole node, and judges its health. */
@NullMarked
package io.barnabas.broker.health;

import org.jspecify.annotations.NullMarked;
