package io.barnabas.environment;

import java.util.Map;

/**
 * What a device is used for. Requests are estimated from the broker's own calls, so the file
 * system's background writes and other processes are missing.
 *
 * @param totals the traffic since the start
 * @param perSecond the average traffic of about the last ten seconds
 * @param saturation the part of that time, from 0 to 1, in which commits had to queue at the device
 * @param shortage what the device lacks while it is saturated
 */
public record DiskLoad(
    Map<DiskUse, Traffic> totals,
    Map<DiskUse, Traffic> perSecond,
    double saturation,
    Shortage shortage) {

  /** The cap that holds a device back. */
  public enum Shortage {
    NONE,
    BYTES,
    REQUESTS
  }

  /** Reads and writes together. */
  public record Traffic(double bytes, double requests) {}
}
