package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.group.HeartbeatSender;

/**
 * Chooses the heartbeat interval. A rebalancing group gets a short interval, because each heartbeat
 * advances reconciliation; a stable group gets the configured interval. Shortening never takes a
 * group above 1,000 heartbeats per second.
 */
public record HeartbeatPace(int settledMs, long nowMs) {
  private static final int LEAST_MS = 200;

  /**
   * Returns a member's interval, which is never shortened for a client that also uses it as a
   * timeout.
   */
  public int of(HeartbeatSender member, boolean isReconciled, long epochSinceMs, int memberCount) {
    return member.takesShortInterval() ? of(isReconciled, epochSinceMs, memberCount) : settledMs;
  }

  /**
   * Keeps the interval short for a while after an epoch bump, because members tend to join and
   * leave together.
   *
   * @param isReconciled whether the member has reached its target assignment for the group epoch
   * @param epochSinceMs when the group epoch was last bumped
   */
  public int of(boolean isReconciled, long epochSinceMs, int memberCount) {
    long ageMs = nowMs - epochSinceMs;
    boolean isRecent = ageMs >= 0 && ageMs < settledMs;
    return isReconciled && !isRecent
        ? settledMs
        : Math.min(settledMs, Math.max(LEAST_MS, memberCount));
  }
}
