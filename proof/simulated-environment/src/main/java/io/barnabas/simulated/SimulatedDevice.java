package io.barnabas.simulated;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.Volume;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the time that disk work waits for its device. Reads and writes share the caps, if there
 * are any, in order of arrival.
 */
public final class SimulatedDevice {

  /** Unused allowance expires after this time. */
  private static final long ALLOWANCE_NS = 100_000_000;

  private static final long SECOND_NS = 1_000_000_000;

  private final LongSupplier worldNs;
  private @Nullable DiskCaps caps;
  DiskMeter meter = DiskMeter.NONE;
  private boolean isWorking;
  private long waitedNs;
  private long bytesDueNs;
  private long requestsDueNs;
  private long requestCount;
  private long movedBytes;
  private long readBytes;

  // The latest commit of the file system's own journal.
  private long metadataStartNs = -1;
  private long metadataEndNs;

  SimulatedDevice(LongSupplier worldNs) {
    this.worldNs = worldNs;
  }

  void cap(DiskCaps changed) {
    caps = changed;
  }

  /** A capped device serves no new request for so long. */
  public void stall(long durationNs) {
    bytesDueNs = Math.max(bytesDueNs, worldNs.getAsLong()) + durationNs;
  }

  /** The requests that have counted against the caps. */
  public long requests() {
    return requestCount;
  }

  /** The written bytes that have counted against the caps. */
  public long writtenBytes() {
    return movedBytes - readBytes;
  }

  boolean isCapped() {
    return caps != null;
  }

  /**
   * Does a lane's work, and returns how long it waits. A test's own access, outside a lane, is
   * free.
   */
  long time(Runnable work) {
    isWorking = true;
    try {
      work.run();
      return waitedNs;
    } finally {
      isWorking = false;
      waitedNs = 0;
    }
  }

  /** How far the running work is ahead of the world's time; 0 outside a lane. */
  long waitedNs() {
    return waitedNs;
  }

  void delay(long durationNs) {
    waitedNs += durationNs;
  }

  void awaitTime(long timeNs) {
    if (isWorking) {
      waitedNs = Math.max(waitedNs, timeNs - worldNs.getAsLong());
    }
  }

  void read(long bytes) {
    long beforeBytes = movedBytes;
    transfer(bytes);
    readBytes += movedBytes - beforeBytes;
  }

  void transfer(long bytes) {
    awaitTime(startTransfer(bytes, 0));
  }

  /** Makes a change of metadata durable. One commit covers the earlier changes of all files. */
  void commitMetadata(long changedNs) {
    long nowNs = worldNs.getAsLong() + waitedNs;
    if (metadataStartNs < changedNs || metadataStartNs > nowNs) {
      metadataEndNs = startTransfer(Volume.BLOCK_BYTES, 0);
      metadataStartNs = metadataEndNs == 0 ? -1 : nowNs;
    }
    awaitTime(metadataEndNs);
  }

  /** Returns when the transfer ends, or 0 if it is free. */
  long startTransfer(long bytes, int extraRequests) {
    if (bytes > 0) {
      meter.count(bytes);
    }
    if (caps == null || bytes == 0 || !isWorking) {
      return 0;
    }
    long nowNs = worldNs.getAsLong() + waitedNs;
    long requests = Math.ceilDiv(bytes, DiskMeter.REQUEST_BYTES) + extraRequests;
    requestCount += requests;
    movedBytes += bytes;
    bytesDueNs =
        Math.max(bytesDueNs, nowNs - ALLOWANCE_NS) + bytes * SECOND_NS / caps.bytesPerSecond();
    requestsDueNs =
        Math.max(requestsDueNs, nowNs - ALLOWANCE_NS)
            + requests * SECOND_NS / caps.requestsPerSecond();
    return Math.max(nowNs, Math.max(bytesDueNs, requestsDueNs)) + caps.latencyNs();
  }
}
