package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.group.member.MemberTimers.Kind;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;

/** Has members removed that are silent, or slow to revoke. Soft state. */
public final class Sessions {
  /** Decides on the removal of a member, which may be gone already. */
  public interface Removal {
    Decision<Void> of(String groupId, String memberId, String why);
  }

  private final CoordinatorContext context;
  private final MemberTimers timers;
  private final Removal removal;

  public Sessions(CoordinatorContext context, Removal removal) {
    this.context = context;
    this.timers = new MemberTimers(context.clock(), context.timers());
    this.removal = removal;
  }

  public void heardOf(String groupId, String memberId, int sessionTimeoutMs) {
    restart(groupId, memberId, Kind.SESSION, sessionTimeoutMs, "its session has timed out");
  }

  public void awaitRevocation(String groupId, String memberId, int rebalanceTimeoutMs) {
    restart(groupId, memberId, Kind.REBALANCE, rebalanceTimeoutMs, "its rebalance has timed out");
  }

  private void restart(String groupId, String memberId, Kind kind, int afterMs, String why) {
    timers.restart(
        groupId,
        memberId,
        kind,
        afterMs,
        () -> context.decide(() -> removal.of(groupId, memberId, why)));
  }

  public void revoked(String groupId, String memberId) {
    timers.cancel(groupId, memberId, Kind.REBALANCE);
  }

  public void end(String groupId, String memberId) {
    timers.cancelAllOf(groupId, memberId);
  }

  public void endAll() {
    timers.cancelAll();
  }
}
