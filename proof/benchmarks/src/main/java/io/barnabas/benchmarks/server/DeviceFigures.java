package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What the block device under a folder has written so far, by Linux's own count. That includes the
 * file system's metadata, and what other programs write.
 */
public record DeviceFigures(long writes, long writtenBytes) {
  private static final int WRITES = 4;
  private static final int WRITTEN_SECTORS = 6;
  private static final int SECTOR_BYTES = 512;
  private static final int IDLE_WRITES = 20;

  /** Waits until the device writes next to nothing for a second, for ten seconds at most. */
  public static void awaitIdle(Path folder) throws IOException {
    long before = -IDLE_WRITES;
    for (int second = 0; second < 10; second++) {
      long writes = under(folder).map(DeviceFigures::writes).orElse(before);
      if (writes - before < IDLE_WRITES) {
        return;
      }
      before = writes;
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
  }

  /** The device's folder under /sys, which may not exist. */
  static Path deviceOf(Path folder) throws IOException {
    long device = (Long) Files.getAttribute(folder, "unix:dev");
    long major = (device >> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
    return Path.of("/sys/dev/block", major + ":" + minor);
  }

  /** Empty where no device has the folder, as in an overlay. */
  public static Optional<DeviceFigures> under(Path folder) throws IOException {
    Path stat = deviceOf(folder).resolve("stat");
    if (!Files.exists(stat)) {
      return Optional.empty();
    }
    String[] fields = Files.readString(stat).strip().split(" +", -1);
    return Optional.of(
        new DeviceFigures(
            Long.parseLong(fields[WRITES]),
            SECTOR_BYTES * Long.parseLong(fields[WRITTEN_SECTORS])));
  }
}
