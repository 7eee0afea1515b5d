package io.barnabas.metadata.session;

import io.barnabas.protocol.primitive.Uuid;
import java.util.HashSet;
import java.util.Set;

/** What the active controller knows of the life of one registration of a broker. */
final class BrokerSession {
  /** In place of a connection's id, for the broker in the controller's own process. */
  static final long IN_PROCESS = Long.MIN_VALUE;

  private static final long NO_CONNECTION = Long.MIN_VALUE + 1;

  /** Further ones are treated as any other process that asks for the id. */
  static final int MAX_DUPLICATES = 16;

  private final long epoch;

  /** Incarnations that asked for the id, and those of them that ran beside this one. */
  private final Set<Uuid> rejected = new HashSet<>();

  private final Set<Uuid> duplicates = new HashSet<>();
  private long ageMs;
  private long progressAtMs;
  private long appliedOffset = -1;
  private long handOverOffset = Long.MAX_VALUE;

  /** Since the last heartbeat, or the last attempt to fence it. */
  private long silentMs;

  private long sinceHeartbeatMs;
  private long lastIntervalMs;
  private long heartbeats;
  private int unansweredHeartbeats;

  /** By which the last heartbeat came, while it is open. */
  private long connection = NO_CONNECTION;

  private boolean isFencing;
  private boolean isPredecessor;
  private boolean isProbed;
  private boolean isProbedAlive;

  /** Its listener did not always refuse this controller, as one behind NAT does. */
  private boolean isReachable;

  /** A probe was refused, and no heartbeat has come since. */
  private boolean isRefused;

  BrokerSession(long epoch) {
    this.epoch = epoch;
  }

  long epoch() {
    return epoch;
  }

  long silentMs() {
    return silentMs;
  }

  long sinceHeartbeatMs() {
    return sinceHeartbeatMs;
  }

  /** The silence between its last two heartbeats. */
  long lastIntervalMs() {
    return lastIntervalMs;
  }

  /** Whether it has sent a heartbeat to this controller. */
  boolean isHeard() {
    return heartbeats > 0;
  }

  /** It serves clients, and may not have learnt of this controller's election yet. */
  boolean isLookingForController() {
    return isProbedAlive && !isHeard();
  }

  /** Whether a probe has ended, with any result. */
  boolean isProbed() {
    return isProbed;
  }

  boolean isPredecessor() {
    return isPredecessor;
  }

  boolean isRefused() {
    return isRefused;
  }

  /** Whether it shows that this controller's probes reach other machines. */
  boolean provesProbes() {
    return isProbedAlive && connection >= 0;
  }

  /** A listener that worked refuses, and the connection for heartbeats has closed too. */
  boolean isDead() {
    return isReachable && isRefused && connection == NO_CONNECTION;
  }

  /** At ever longer intervals, for a listener that refuses may do so for good. */
  boolean isDueForProbe() {
    return !isReachable && connection >= 0 && Long.bitCount(heartbeats) == 1;
  }

  void markPredecessor() {
    isPredecessor = true;
  }

  void onProbed(BrokerProbe.Result result) {
    isProbed = true;
    isProbedAlive |= result == BrokerProbe.Result.ALIVE;
    isReachable |= result != BrokerProbe.Result.GONE;
    isRefused |= result == BrokerProbe.Result.GONE;
  }

  /** A listener of its process refuses, which this node reached before it was elected. */
  void onListenerGone() {
    isReachable = true;
    isRefused = true;
  }

  /** Returns whether its heartbeats came by that connection. */
  boolean onConnectionClosed(long closed) {
    boolean wasUsed = connection == closed;
    if (wasUsed) {
      connection = NO_CONNECTION;
    }
    return wasUsed;
  }

  void onRejected(Uuid incarnation) {
    if (rejected.size() < MAX_DUPLICATES) {
      rejected.add(incarnation);
    }
  }

  boolean isDuplicate(Uuid incarnation) {
    return duplicates.contains(incarnation);
  }

  void onHeartbeat(long by) {
    isReachable &= !isRefused || connection != NO_CONNECTION;
    isRefused = false;
    connection = by;
    duplicates.addAll(rejected);
    lastIntervalMs = isHeard() ? sinceHeartbeatMs : 0;
    sinceHeartbeatMs = 0;
    heartbeats++;
    unansweredHeartbeats++;
    silentMs = 0;
    isFencing = false;
  }

  void onHeartbeatAnswered() {
    unansweredHeartbeats--;
  }

  void onFencing() {
    silentMs = 0;
    isFencing = true;
  }

  /** Whether fencing it was asked for since its last heartbeat. */
  boolean isFencing() {
    return isFencing;
  }

  /** Brings fencing closer, but not the time at which its id is free. */
  void shortenBy(long ms) {
    silentMs += ms;
  }

  /** Notes how far the broker has applied the metadata log, and how far that is committed. */
  void onMetadataOffset(long applied, long committed) {
    if (applied != appliedOffset || applied >= committed) {
      appliedOffset = applied;
      progressAtMs = ageMs;
    }
  }

  boolean hasApplied(long offset) {
    return appliedOffset >= offset;
  }

  /** The committed offset at the first call, by which the broker had handed over its partitions. */
  long handOverOffset(long committed) {
    handOverOffset = Math.min(handOverOffset, committed);
    return handOverOffset;
  }

  /** For how long the broker has been behind the metadata log without applying any of it. */
  long stalledMs() {
    return ageMs - progressAtMs;
  }

  /** A broker sends no heartbeat while its last one waits for the controller's disk. */
  void pass(long ms, boolean isFenced) {
    ageMs += isFenced ? 0 : ms;
    if (unansweredHeartbeats == 0) {
      silentMs += ms;
      sinceHeartbeatMs += ms;
    }
  }
}
