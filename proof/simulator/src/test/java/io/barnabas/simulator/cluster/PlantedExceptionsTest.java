package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.mixed.MixedSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An exception in any of the broker's callbacks or timers must fail the seed in which it occurs.
 */
@Tag("slow")
class PlantedExceptionsTest {
  @Test
  void noneIsHidden() throws ReflectiveOperationException {
    plant(6, 20);
  }

  @Test
  @Tag("long")
  void noneIsHiddenInManySeeds() throws ReflectiveOperationException {
    plant(Integer.getInteger("seeds", 200), 1_000);
  }

  private static void plant(int seeds, int atLeast) throws ReflectiveOperationException {
    Simulation trapped = new TrappedBroker().simulation(MixedSimulation.class);
    Traps traps = new Traps();
    for (int seed = 0; seed < seeds; seed++) {
      // An exception during node startup ends the run, so most runs delay their first trap.
      traps.run(trapped, seed, seed % 6 * 4_000);
    }
    System.out.println(traps.seen().size() + " planted exceptions were seen");
    assertThat(traps.hidden()).isEmpty();
    assertThat(traps.seen()).hasSizeGreaterThanOrEqualTo(atLeast);
  }
}
