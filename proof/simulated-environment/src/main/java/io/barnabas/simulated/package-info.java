/**
 * A world in one thread, in virtual time, from one seed (design §8.4): processes with shards, disks
 * that lose what was not synced, a network that delays and breaks. The same seed gives the same
 * events in the same order; {@link io.barnabas.simulated.Trace} tells.
 *
 * <p>Start with {@link io.barnabas.simulated.SimulatedWorld}; a test that only needs files takes a
 * {@link io.barnabas.simulated.SimulatedVolume} by itself.
 */
@NullMarked
package io.barnabas.simulated;

import org.jspecify.annotations.NullMarked;
