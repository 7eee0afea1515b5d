package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.group.Heartbeater;
import io.barnabas.environment.Internal;

/**
 * Tells members how soon to send the next heartbeat. A group that is not settled asks for
 * heartbeats in quick succession, since each takes the members a step on; a settled one for as few
 * as its config says. However large, a group never asks for more than a thousand a second.
 */
public record HeartbeatPace(int settledMs, long nowMs) {
  private static final int LEAST_MS = 200;

  /** The interval for a member; never shortened for a client that would time out by it. */
  @Internal
  public int of(Heartbeater member, boolean isReconciled, long epochSinceMs, int memberCount) {
    return member.takesShortInterval() ? of(isReconciled, epochSinceMs, memberCount) : settledMs;
  }

  /**
   * Those who come and go come and go together: a change is seldom the last.
   *
   * @param isReconciled whether the member has its target of the group's epoch
   * @param epochSinceMs when the group got that epoch
   */
  public int of(boolean isReconciled, long epochSinceMs, int memberCount) {
    long ageMs = nowMs - epochSinceMs;
    boolean isRecent = ageMs >= 0 && ageMs < settledMs;
    return isReconciled && !isRecent
        ? settledMs
        : Math.min(settledMs, Math.max(LEAST_MS, memberCount));
  }
}
