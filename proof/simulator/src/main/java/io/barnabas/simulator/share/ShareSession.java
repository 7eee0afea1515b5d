package io.barnabas.simulator.share;

import io.barnabas.simulator.Violation;
import org.jspecify.annotations.Nullable;

/** One session of a member with a broker, from its opening to its end. */
final class ShareSession {
  private final String name;
  private int nextEpoch;
  private @Nullable Violation suspected;
  private @Nullable Violation beingTested;

  ShareSession(String name) {
    this.name = name;
  }

  /** Gives the epoch of a request that is sent now. */
  int advance() {
    beingTested = suspected;
    return nextEpoch++;
  }

  /** Notes what is wrong unless the session has ended by now. */
  void failIfAlive(Violation violation) {
    suspected = violation;
  }

  /** The broker still had the session when the last request came. */
  void provedAlive() {
    if (beingTested != null) {
      throw beingTested;
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
