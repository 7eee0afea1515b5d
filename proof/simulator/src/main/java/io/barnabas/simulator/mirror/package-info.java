/** Simulates two clusters, and applications that move between them over mirror links. */
@NullMarked
package io.barnabas.simulator.mirror;

import org.jspecify.annotations.NullMarked;
