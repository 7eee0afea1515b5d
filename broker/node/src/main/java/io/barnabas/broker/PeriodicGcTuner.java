package io.barnabas.broker;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lengthens G1's periodic GC interval as the partition count grows. These collections release an
 * idle broker's memory, but each must mark the objects of all partitions. An interval that differs
 * from the start script's default is left alone.
 */
final class PeriodicGcTuner {
  private static final String OPTION = "G1PeriodicGCInterval";
  private static final long SCRIPT_INTERVAL_MS = 60_000;
  private static final long BYTES_PER_MS = 1_024;
  private static final long CHECK_MS = 10_000;

  private final Shard home;
  private long intervalMs = SCRIPT_INTERVAL_MS;

  PeriodicGcTuner(Shard home) {
    this.home = home;
  }

  /** Must be called on the home shard. */
  void start() {
    new Tasks(home).loop("idle GC interval", Backoff.fixed(CHECK_MS), this::adjust).runNow();
  }

  private CompletionStage<Long> adjust() {
    long bytes = home.stateMemory().of(StateMemory.Kind.PARTITIONS).usedBytes();
    long wantedMs = Math.max(SCRIPT_INTERVAL_MS, bytes / BYTES_PER_MS);
    boolean isOurs = wantedMs == intervalMs || changeTo(wantedMs);
    intervalMs = wantedMs;
    return CompletableFuture.completedStage(isOurs ? CHECK_MS : Task.IDLE);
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
