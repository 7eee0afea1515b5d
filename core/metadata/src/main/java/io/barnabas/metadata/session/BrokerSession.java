package io.barnabas.metadata.session;

/** How long one registration of a broker has been silent while the controller was listening. */
final class BrokerSession {
  private final long epoch;
  private long ageMs;
  private long progressAtMs;
  private long appliedOffset = -1;
  private long silentMs;
  private int unansweredHeartbeats;
  private boolean isHeard;
  private boolean isProbedAlive;

  BrokerSession(long epoch) {
    this.epoch = epoch;
  }

  long epoch() {
    return epoch;
  }

  long silentMs() {
    return silentMs;
  }

  /** Whether it has sent a heartbeat to this controller. */
  boolean isHeard() {
    return isHeard;
  }

  /** It serves clients, and may not have learnt of this controller's election yet. */
  boolean isLookingForController() {
    return isProbedAlive && !isHeard;
  }

  void onProbedAlive() {
    isProbedAlive = true;
  }

  void onHeartbeat() {
    isHeard = true;
    unansweredHeartbeats++;
    renew();
  }

  void onHeartbeatAnswered() {
    unansweredHeartbeats--;
  }

  void renew() {
    silentMs = 0;
  }

  /** Notes how far the broker has applied the metadata log, and how far that is committed. */
  void onMetadataOffset(long applied, long committed) {
    if (applied != appliedOffset || applied >= committed) {
      appliedOffset = applied;
      progressAtMs = ageMs;
    }
  }

  /** For how long the broker has been behind the metadata log without applying any of it. */
  long stalledMs() {
    return ageMs - progressAtMs;
  }

  /** A broker sends no heartbeat while its last one waits for the controller's disk. */
  void pass(long ms) {
    ageMs += ms;
    if (unansweredHeartbeats == 0) {
      silentMs += ms;
    }
  }
}
