package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Throttles one process's disk writes, using a child of the current blkio cgroup. Cgroup v1 does
 * not account for writeback by the kernel's flusher threads: see {@link #chargedBytes}.
 */
public final class WriteCap implements AutoCloseable {
  public static final long BYTES_PER_SECOND = 125_000_000;
  public static final long WRITES_PER_SECOND = 3_000;
  private static final String CONTROLLER = "blkio";

  private final ChildCgroup group;
  private final String disk;

  private WriteCap(ChildCgroup group, String disk) {
    this.group = group;
    this.disk = disk;
  }

  public static boolean isPossible(Path folder) throws IOException {
    return ChildCgroup.parent(CONTROLLER).isPresent() && DeviceFigures.under(folder).isPresent();
  }

  /** Caps a running broker until this is closed. */
  public static WriteCap on(BrokerProcess broker) throws IOException {
    Path device = DeviceFigures.deviceOf(broker.folder());
    boolean isPartition = Files.exists(device.resolve("partition"));
    String disk = Files.readString(device.resolve(isPartition ? "../dev" : "dev")).strip();
    ChildCgroup group = new ChildCgroup(CONTROLLER);
    Files.writeString(group.file("blkio.throttle.write_bps_device"), disk + " " + BYTES_PER_SECOND);
    Files.writeString(
        group.file("blkio.throttle.write_iops_device"), disk + " " + WRITES_PER_SECOND);
    Files.writeString(group.file(ChildCgroup.PROCESSES), Long.toString(broker.pid()));
    return new WriteCap(group, disk);
  }

  /** The written bytes that went through the cap. */
  public long chargedBytes() throws IOException {
    String prefix = disk + " Write ";
    return Files.readAllLines(group.file("blkio.throttle.io_service_bytes")).stream()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
        .sum();
  }

  @Override
  public void close() {
    group.close();
  }
}
