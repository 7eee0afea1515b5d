package io.barnabas.simulator.cost;

import io.barnabas.simulated.DiskCaps;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.util.List;

/** The disk that each node of a row has. */
enum Device {
  NVME("nvme", 1_000, 200_000, 100),
  GP3("gp3", 125, 3_000, 1_000),
  FEW_REQUESTS("500-iops", 125, 500, 3_000),
  SLOW_SYNC("10ms-sync", 1_000, 50_000, 10_000),
  /** Its latency rises to that of {@link #SLOW_SYNC}. */
  SLOWING("slowing", 1_000, 50_000, 1_000),
  FEWEST_REQUESTS("250-iops", 63, 250, 6_000),
  /** An eighth of gp3, as in the benchmark of three nodes. */
  SMALL("small", 16, 375, 8_000),
  /** A gp3 whose caps fall by half, as when burst credits end. */
  FALLING("falling", 125, 3_000, 1_000),
  /** A {@link #SMALL} that has had half its caps. */
  RISING("rising", 16, 375, 8_000),
  /** A gp3 that stalls on the last node only. */
  STALLING("stalling", 125, 3_000, 1_000);

  private static final long STALL_NS = 200_000_000;
  private static final long STALL_INTERVAL_NS = 2_000_000_000;

  private final String title;
  private final int megabytesPerSecond;
  private final int requestsPerSecond;
  private final int latencyUs;

  Device(String title, int megabytesPerSecond, int requestsPerSecond, int latencyUs) {
    this.title = title;
    this.megabytesPerSecond = megabytesPerSecond;
    this.requestsPerSecond = requestsPerSecond;
    this.latencyUs = latencyUs;
  }

  String title() {
    return title;
  }

  DiskCaps caps() {
    return new DiskCaps(megabytesPerSecond * 1_000_000L, requestsPerSecond, latencyUs * 1_000L);
  }

  DiskCaps capsDuringWarmUp() {
    return this == RISING ? halved() : caps();
  }

  private DiskCaps halved() {
    DiskCaps full = caps();
    return new DiskCaps(full.bytesPerSecond() / 2, full.requestsPerSecond() / 2, full.latencyNs());
  }

  /** Makes this device's change, if it has any. */
  void change(SimulatedWorld world, List<SimulatedVolume> volumes) {
    DiskCaps changed = this == FALLING ? halved() : this == SLOWING ? SLOW_SYNC.caps() : caps();
    volumes.forEach(volume -> volume.cap(changed));
    if (this == STALLING) {
      volumes.getLast().device().stall(STALL_NS);
      world.schedule(STALL_INTERVAL_NS, "stall", () -> change(world, volumes));
    }
  }
}
