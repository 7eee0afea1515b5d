package io.barnabas.broker;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import java.lang.management.ManagementFactory;

/**
 * Spaces out the collections by which G1 gives an idle broker's memory back: each marks all
 * partitions. An interval other than the start script's is left alone.
 */
final class IdleCollections {
  private static final String OPTION = "G1PeriodicGCInterval";
  private static final long SCRIPT_INTERVAL_MS = 60_000;
  private static final long BYTES_PER_MS = 1_024;
  private static final long CHECK_MS = 10_000;

  private final Shard home;
  private long intervalMs = SCRIPT_INTERVAL_MS;

  IdleCollections(Shard home) {
    this.home = home;
  }

  /** Now, and from now on. On the home shard. */
  void adjust() {
    long bytes = home.stateMemory().of(StateMemory.Kind.PARTITIONS).usedBytes();
    long wantedMs = Math.max(SCRIPT_INTERVAL_MS, bytes / BYTES_PER_MS);
    if (wantedMs == intervalMs || changeTo(wantedMs)) {
      intervalMs = wantedMs;
      home.timers().schedule(CHECK_MS, this::adjust);
    }
  }

  private boolean changeTo(long wantedMs) {
    try {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      boolean isOurs = jvm.getVMOption(OPTION).getValue().equals(Long.toString(intervalMs));
      if (isOurs) {
        jvm.setVMOption(OPTION, Long.toString(wantedMs));
      }
      return isOurs;
    } catch (IllegalArgumentException withoutG1) {
      return false;
    }
  }
}
