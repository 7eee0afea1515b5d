package io.barnabas.metadata.session;

import io.barnabas.environment.EarlyVerdict;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** The active controller's liveness state for one broker registration. */
final class BrokerSession {
  /** The connection id of the broker in the controller's own process. */
  static final long IN_PROCESS = Long.MIN_VALUE;

  private static final long LATE_HEARTBEAT_MS =
      FailureDetection.FAST_HEARTBEAT_MS + EarlyVerdict.LATE_JUDGE_MS;
  private static final long NO_CONNECTION = Long.MIN_VALUE + 1;

  /**
   * Incarnations beyond this limit are treated like any other process that tries to register this
   * broker id.
   */
  static final int MAX_DUPLICATES = 16;

  private final long epoch;
  private final boolean isFast;
  private final EarlyVerdict verdict;

  /** On the reports of other brokers. Trouble on the way to the controller does not slow it. */
  private final EarlyVerdict cutVerdict;

  /**
   * Incarnations whose registration was rejected. They become duplicates once a later heartbeat
   * shows that this broker was still running.
   */
  private final Set<Uuid> rejected = new HashSet<>();

  private final Set<Uuid> duplicates = new HashSet<>();
  private long ageMs;
  private long progressAtMs;
  private long stalledMs;
  private boolean wasCaughtUp = true;
  private boolean isBarred;
  private long appliedOffset = -1;
  private long handOverOffset = Long.MAX_VALUE;

  /** Time since the last heartbeat or fencing attempt. */
  private long silentMs;

  private long sinceHeartbeatMs;

  /** Time since the last heartbeat that came late. */
  private long punctualMs = Long.MAX_VALUE / 2;

  private long heartbeats;
  private int unansweredHeartbeats;

  /** The connection that carried the last heartbeat, while it is open. */
  private long connection = NO_CONNECTION;

  private boolean isFencing;
  private boolean isDemoted;
  private boolean isConfirming;
  private boolean isPredecessor;
  private boolean isProbed;
  private boolean isProbedAlive;

  /** False if the broker's listener has refused every probe, as it may behind NAT. */
  private boolean isReachable;

  /** A probe was refused, and no heartbeat has come since. */
  private boolean isRefused;

  /**
   * @param isFast whether the broker and this controller have opted in to early verdicts
   */
  BrokerSession(long epoch, boolean isFast, Supplier<EarlyVerdict> verdicts) {
    this.epoch = epoch;
    this.isFast = isFast;
    verdict = verdicts.get();
    cutVerdict = verdicts.get();
  }

  boolean isFast() {
    return isFast;
  }

  EarlyVerdict verdict() {
    return verdict;
  }

  EarlyVerdict cutVerdict() {
    return cutVerdict;
  }

  boolean isInProcess() {
    return connection == IN_PROCESS;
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

  /** Whether no heartbeat has been late for so long. A broker with Kafka's interval never is. */
  boolean isPunctualFor(long ms) {
    return !isFast || (punctualMs >= ms && sinceHeartbeatMs < LATE_HEARTBEAT_MS);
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

  boolean isPredecessor() {
    return isPredecessor;
  }

  boolean isRefused() {
    return isRefused;
  }

  /** Whether this broker shows that the controller's probes can reach other machines. */
  boolean provesProbes() {
    return isProbedAlive && connection >= 0;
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

  /** Whether a probe of another broker is to confirm this one's death. */
  boolean isConfirming() {
    return isConfirming;
  }

  void setConfirming(boolean confirms) {
    isConfirming = confirms;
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

  void onHeartbeat(long by) {
    isReachable &= !isRefused || connection != NO_CONNECTION;
    isRefused = false;
    connection = by;
    duplicates.addAll(rejected);
    if (isHeard() || isFencing || isDemoted) {
      verdict.onRecovery(Math.max(silentMs, sinceHeartbeatMs));
    }
    punctualMs = isHeard() && sinceHeartbeatMs >= LATE_HEARTBEAT_MS ? 0 : punctualMs;
    isDemoted &= stalledMs > 0;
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

  void onDemoted() {
    isDemoted = true;
  }

  /** Whether the broker was taken out of the ISRs that can spare it, and has not recovered. */
  boolean isDemoted() {
    return isDemoted;
  }

  void keepFencedWhileStalled() {
    isBarred = true;
  }

  /** Whether the broker's heartbeats must not unfence it. */
  boolean isBarred() {
    return isBarred;
  }

  /** Whether fencing was requested since the last heartbeat. */
  boolean isFencing() {
    return isFencing;
  }

  /**
   * Makes the broker get fenced sooner, without freeing its id for a new registration any sooner.
   */
  void shortenBy(long ms) {
    silentMs += ms;
  }

  /** Records the broker's applied metadata offset, given the current committed offset. */
  void onMetadataOffset(long applied, long committed) {
    boolean hasProgressed = applied != appliedOffset || applied >= committed;
    if (hasProgressed || wasCaughtUp) {
      progressAtMs = ageMs;
    }
    isBarred &= !hasProgressed;
    appliedOffset = applied;
    wasCaughtUp = applied >= committed;
    stalledMs = ageMs - progressAtMs;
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
   * For how long its heartbeats have shown the broker behind the metadata log, without progress.
   */
  long stalledMs() {
    return stalledMs;
  }

  /**
   * Advances time. Silence is not counted while a heartbeat waits for the controller's disk,
   * because the broker sends no other heartbeat meanwhile.
   */
  void pass(long ms, boolean isFenced) {
    ageMs += isFenced ? 0 : ms;
    punctualMs += ms;
    if (unansweredHeartbeats == 0) {
      silentMs += ms;
      sinceHeartbeatMs += ms;
    }
  }
}
