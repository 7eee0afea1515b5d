package io.barnabas.environment.real;

import io.barnabas.environment.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The machine's clocks. */
public final class SystemClock implements Clock {
  @Override
  public long wallMs() {
    return System.currentTimeMillis();
  }

  @Override
  public long monotonicNs() {
    return System.nanoTime();
  }

  /** Linux counts sleep in its uptime. */
  @Override
  public long suspendedMs() {
    try {
      String uptime = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
      return (long) (Double.parseDouble(uptime) * 1_000) - System.nanoTime() / 1_000_000;
    } catch (IOException | NumberFormatException unknown) {
      return 0;
    }
  }
}
