package io.barnabas.simulator.transaction;

import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulator.Simulation;

/**
 * Simulates transactional producers of both generations and readers of committed records through
 * several lives of the broker. While it lasts nobody may read what is not committed; in the end
 * each transaction must be there as a whole or not at all, with the offset that was committed in
 * it.
 */
public final class TransactionSimulation implements Simulation {
  private final FaultPlan flaw;

  public TransactionSimulation() {
    this(FaultPlan.NONE);
  }

  /** Simulates on a flawed disk, to see that it is found. */
  TransactionSimulation(FaultPlan flaw) {
    this.flaw = flaw;
  }

  @Override
  public Outcome run(long seed) {
    TransactionRun run = new TransactionRun(seed, flaw);
    run.open();
    run.safetyPhase();
    run.livenessPhase();
    return run.outcome();
  }
}
