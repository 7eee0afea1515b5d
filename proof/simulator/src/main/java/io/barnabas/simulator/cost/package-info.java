/** Measures what steady loads cost on capped disks, in simulated time. */
@NullMarked
package io.barnabas.simulator.cost;

import org.jspecify.annotations.NullMarked;
