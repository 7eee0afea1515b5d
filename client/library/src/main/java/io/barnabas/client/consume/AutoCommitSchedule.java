package io.barnabas.client.consume;

import io.barnabas.client.group.GroupConfig;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Says when positions are committed without being asked for. For one thread. */
final class AutoCommitSchedule {
  private final GroupConfig.AutoCommit config;
  private long lastNs = System.nanoTime();

  AutoCommitSchedule(@Nullable GroupConfig group) {
    config = group == null ? new GroupConfig.AutoCommit(false, 0) : group.autoCommit();
  }

  boolean isEnabled() {
    return config.enabled();
  }

  /** Whether an interval is over; if so, the next one begins. */
  boolean tick() {
    boolean isDue =
        isEnabled()
            && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastNs) >= config.intervalMs();
    if (isDue) {
      lastNs = System.nanoTime();
    }
    return isDue;
  }
}
