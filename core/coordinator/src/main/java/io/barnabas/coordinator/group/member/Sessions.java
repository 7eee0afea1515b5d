package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.group.member.MemberTimers.Kind;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Removes members whose session or rebalance timeout expires. The timers are not persisted. */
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
    awaitRevocation(groupId, memberId, rebalanceTimeoutMs, () -> true);
  }

  /**
   * Starts the rebalance timeout for a revocation.
   *
   * @param isPending rechecked when the removal is decided, one turn after the timeout, because the
   *     revocation may complete in between
   */
  public void awaitRevocation(
      String groupId, String memberId, int rebalanceTimeoutMs, BooleanSupplier isPending) {
    Supplier<Decision<Void>> expiry =
        () ->
            isPending.getAsBoolean()
                ? removal.of(groupId, memberId, "its rebalance has timed out")
                : Decision.unasked(List.of());
    timers.restart(
        groupId, memberId, Kind.REBALANCE, rebalanceTimeoutMs, () -> context.decide(expiry));
  }

  /** Awaits the JoinGroup or SyncGroup of a member that uses the classic protocol. */
  public void awaitNextStep(String groupId, String memberId, int rebalanceTimeoutMs) {
    restart(
        groupId, memberId, Kind.NEXT_STEP, rebalanceTimeoutMs, "its join or sync has timed out");
  }

  public boolean awaitsNextStep(String groupId, String memberId) {
    return timers.isRunning(groupId, memberId, Kind.NEXT_STEP);
  }

  public void tookNextStep(String groupId, String memberId) {
    timers.cancel(groupId, memberId, Kind.NEXT_STEP);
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
