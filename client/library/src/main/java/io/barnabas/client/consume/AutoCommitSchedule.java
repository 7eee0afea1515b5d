package io.barnabas.client.consume;

import io.barnabas.client.group.GroupConfig;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides when the consumer auto-commits its offsets. Not thread-safe. */
final class AutoCommitSchedule {
  private final GroupConfig.AutoCommit config;
  private long lastNs = System.nanoTime();

  AutoCommitSchedule(@Nullable GroupConfig group) {
    config = group == null ? new GroupConfig.AutoCommit(false, 0) : group.autoCommit();
  }

  boolean isEnabled() {
    return config.enabled();
  }

  /** Returns whether an auto-commit is due, and if so starts the next interval. */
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
