/** Simulates a share group in a cluster, and judges what is delivered to its members. */
@NullMarked
package io.barnabas.simulator.share;

import org.jspecify.annotations.NullMarked;
