package io.barnabas.simulator;

import io.barnabas.environment.Defects;

/** Something that can be run from a seed. */
@FunctionalInterface
public interface Simulation {
  /**
   * Runs to the end, which is the same for the same seed.
   *
   * @throws Violation if something was seen that must not be
   */
  Outcome run(long seed);

  /** As {@link #run}, and fails on a defect, which a broker only reports and survives. */
  default Outcome runChecked(long seed) {
    try {
      return run(seed);
    } finally {
      // It outranks whatever else went wrong, as the likely cause.
      Defects.drain().stream().findFirst().ifPresent(Simulation::fail);
    }
  }

  private static void fail(Throwable defect) {
    Violation violation = new Violation("A defect was reported: " + defect);
    violation.initCause(defect);
    throw violation;
  }

  /**
   * How a run went.
   *
   * @param traceHash equal for equal runs
   * @param summary what was done, in one line
   */
  record Outcome(long traceHash, String summary) {}
}
