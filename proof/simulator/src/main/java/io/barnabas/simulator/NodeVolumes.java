package io.barnabas.simulator;

import io.barnabas.simulated.DiskCaps;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.List;

/** Creates the volumes of simulated nodes. With {@code -Dcapped=true} they are cloud volumes. */
public final class NodeVolumes {
  /** Simulations write little, so only the last of these is ever short of bytes. */
  private static final List<DiskCaps> CAPS =
      List.of(
          new DiskCaps(125_000_000, 3_000, 1_000_000),
          new DiskCaps(100_000_000, 500, 3_000_000),
          new DiskCaps(4_000_000, 3_000, 1_000_000));

  private NodeVolumes() {}

  public static boolean areCapped() {
    return Boolean.getBoolean("capped");
  }

  public static SimulatedVolume create(SimulatedWorld world, Path root) {
    SimulatedVolume volume = world.newVolume(root);
    if (areCapped()) {
      // Alike for all nodes, because a far slower disk stays out of the ISR by design.
      volume.cap(CAPS.get(Math.floorMod(world.seed(), CAPS.size())));
    }
    return volume;
  }
}
