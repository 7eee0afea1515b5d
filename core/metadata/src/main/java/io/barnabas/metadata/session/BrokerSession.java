package io.barnabas.metadata.session;

import io.barnabas.protocol.primitive.Uuid;
import java.util.HashSet;
import java.util.Set;

/** The active controller's liveness state for one broker registration. */
final class BrokerSession {
  /** The connection id of the broker in the controller's own process. */
  static final long IN_PROCESS = Long.MIN_VALUE;

  private static final long NO_CONNECTION = Long.MIN_VALUE + 1;

  /**
   * Incarnations beyond this limit are treated like any other process that tries to register this
   * broker id.
   */
  static final int MAX_DUPLICATES = 16;

  private final long epoch;

  /**
   * Incarnations whose registration was rejected. They become duplicates once a later heartbeat
   * shows that this broker was still running.
   */
  private final Set<Uuid> rejected = new HashSet<>();

  private final Set<Uuid> duplicates = new HashSet<>();
  private long appliedOffset = -1;
  private long handOverOffset = Long.MAX_VALUE;

  /** Time since the last heartbeat or fencing attempt. */
  private long silentMs;

  private long sinceHeartbeatMs;

  private long heartbeats;
  private int unansweredHeartbeats;

  /** The connection that carried the last heartbeat, while it is open. */
  private long connection = NO_CONNECTION;

  private boolean isFencing;
  private boolean isConfirming;
  private boolean isProbed;
  private boolean isProbedAlive;

  /** False if the broker's listener has refused every probe, as it may behind NAT. */
  private boolean isReachable;

  /** A probe was refused, and the broker has shown no sign of life since. */
  private boolean isRefused;

  private long refusedMs;

  BrokerSession(long epoch) {
    this.epoch = epoch;
  }

  boolean isInProcess() {
    return connection == IN_PROCESS;
  }

  /** Whether the connection that carried the last heartbeat is still open. */
  boolean isConnected() {
    return connection != NO_CONNECTION;
  }

  /** Whether this controller has reached the broker's listener, now or before. */
  boolean isReachable() {
    return isReachable;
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

  /** Whether the broker has sent a heartbeat to this controller. */
  boolean isHeard() {
    return heartbeats > 0;
  }

  /**
   * Whether the broker responds to probes but has sent no heartbeat, perhaps because it has not yet
   * learned of this controller's election.
   */
  boolean isLookingForController() {
    return isProbedAlive && !isHeard();
  }

  /** Whether a probe has ended, with any result. */
  boolean isProbed() {
    return isProbed;
  }

  boolean isRefused() {
    return isRefused;
  }

  /**
   * A broker is dead if its previously reachable listener refuses connections and its heartbeat
   * connection has closed.
   */
  boolean isDead() {
    return isReachable && isRefused && connection == NO_CONNECTION;
  }

  /**
   * Probes an unreachable listener at doubling intervals, because it may refuse connections
   * permanently.
   */
  boolean isDueForProbe() {
    return !isReachable && connection >= 0 && Long.bitCount(heartbeats) == 1;
  }

  /** Whether probes are under way that are to confirm this broker's death. */
  boolean isConfirming() {
    return isConfirming;
  }

  void setConfirming(boolean confirms) {
    isConfirming = confirms;
  }

  void onProbed(BrokerProbe.Result result) {
    isProbed = true;
    isProbedAlive |= result == BrokerProbe.Result.ALIVE;
    isReachable |= result != BrokerProbe.Result.GONE;
    isRefused =
        result == BrokerProbe.Result.GONE || (isRefused && result != BrokerProbe.Result.ALIVE);
  }

  /** Called when a listener that this node reached before its election now refuses connections. */
  void onListenerGone() {
    isReachable = true;
    isRefused = true;
  }

  /** Returns whether the closed connection carried the broker's heartbeats. */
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

  void onHeartbeat(long by, long metadataOffset) {
    appliedOffset = metadataOffset;
    isReachable &= !isRefused || connection != NO_CONNECTION;
    isRefused = false;
    connection = by;
    duplicates.addAll(rejected);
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

  /** Whether fencing was requested since the last heartbeat. */
  boolean isFencing() {
    return isFencing;
  }

  /** Whether this broker has sent a heartbeat since another's listener began to refuse. */
  boolean hasOutlived(BrokerSession refused) {
    return isHeard() && sinceHeartbeatMs < refused.refusedMs;
  }

  boolean hasApplied(long offset) {
    return appliedOffset >= offset;
  }

  /**
   * Returns the committed offset from the first call, at which point the broker had handed over its
   * partitions.
   */
  long handOverOffset(long committed) {
    handOverOffset = Math.min(handOverOffset, committed);
    return handOverOffset;
  }

  /**
   * Advances time. Silence is not counted while a heartbeat waits for the controller's disk,
   * because the broker sends no other heartbeat meanwhile.
   */
  void pass(long ms) {
    refusedMs = isRefused ? refusedMs + ms : 0;
    if (unansweredHeartbeats == 0) {
      silentMs += ms;
      sinceHeartbeatMs += ms;
    }
  }
}
