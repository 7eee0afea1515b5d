/**
 * Simulates the whole product: one or two clusters with any features and faults, judged by what
 * applications see and by what commands reported.
 */
@NullMarked
package io.barnabas.simulator.mixed;

import org.jspecify.annotations.NullMarked;
