package io.barnabas.replication;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import java.util.ArrayList;
import java.util.List;

/**
 * Notices a shard's slow writes while they are still under way, with one timer for all replicas.
 * Confined to one shard.
 */
public final class LateWrites {
  /** A faster write or sync holds no producer back, whatever other disks take. */
  public static final long NOTABLE_MS = 5;

  /** A write or sync that is slow by any standard. */
  public static final long SLOW_MS = 200;

  private static final long CHECK_MS = 100;

  private final List<AppendTimer> timers = new ArrayList<>();
  private final DeadlineTimer checks;

  public LateWrites(Shard shard) {
    checks = new DeadlineTimer(shard, this::check);
  }

  void add(AppendTimer timer) {
    timers.add(timer);
    if (timers.size() == 1) {
      checks.watch(checks.after(CHECK_MS));
    }
  }

  private long check(long nowNs) {
    timers.removeIf(it -> !it.check(nowNs));
    return timers.isEmpty() ? DeadlineTimer.NONE : checks.after(CHECK_MS);
  }
}
