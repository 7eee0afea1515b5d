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

  /** Returns the session epoch for the request about to be sent. */
  int advance() {
    beingTested = suspected;
    return nextEpoch++;
  }

  /** Records a violation to throw if a later request shows that the session was still alive. */
  void failIfAlive(Violation violation) {
    suspected = violation;
  }

  /** Called when a response shows that the broker still had the session. */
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
