package io.barnabas.simulator;

import io.barnabas.simulated.SeededRandomness;

/** Whoever uses a broker through its lives, and is told of them. */
public interface Population {
  /** There is a broker, or there is none. */
  void setRunning(boolean running);

  /** A machine crash takes what was not synced. */
  void lost();

  void breakAnyConnection(SeededRandomness chance);

  void breakAllConnections();
}
