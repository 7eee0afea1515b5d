package io.barnabas.replication;

/**
 * Holds a broker's limits on copying.
 *
 * @param sending for throttled replicas that it leads ({@code leader.replication.throttled.rate})
 * @param getting for throttled replicas that follow ({@code follower.replication.throttled.rate})
 * @param arriving for replicas that are moved here without a throttle ({@code
 *     replica.move.max.bytes.per.second})
 * @param betweenDirectories {@code replica.alter.log.dirs.io.max.bytes.per.second}
 */
public record CopyLimits(
    CopyLimit sending, CopyLimit getting, CopyLimit arriving, CopyLimit betweenDirectories) {
  public static final CopyLimits NONE =
      new CopyLimits(CopyLimit.NONE, CopyLimit.NONE, CopyLimit.NONE, CopyLimit.NONE);
}
