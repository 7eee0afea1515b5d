package io.barnabas.simulator.cluster;

import io.barnabas.simulated.FaultPlan;

/**
 * Plants faults in the world around the brokers, to see that the checkers find what comes of them.
 *
 * @param electsAnyone whether the controller elects replicas that lack records rather than nobody
 * @param disks what goes wrong on all machines
 */
record Flaws(boolean electsAnyone, FaultPlan disks) {
  static final Flaws NONE = new Flaws(false, FaultPlan.NONE);
}
