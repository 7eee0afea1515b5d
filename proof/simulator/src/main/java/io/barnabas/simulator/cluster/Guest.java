package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Watch;
import java.util.List;

/** Uses a simulated cluster while things go wrong in it. */
public interface Guest {
  /**
   * What a guest knows of the cluster.
   *
   * @param brokers their machines at the start
   */
  record Venue(
      SimulatedWorld world, Watch watch, String bootstrapServers, List<SimulatedVolume> brokers) {}

  /** All is well again: lets time pass until its work is done, checks it, and says what it was. */
  String finish();
}
