package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Throttles one process's disk writes, using a child of the current blkio cgroup. Cgroup v1 does
 * not account for writeback by the kernel's flusher threads: see {@link #chargedBytes}.
 */
public final class WriteCap implements AutoCloseable {
  public static final long BYTES_PER_SECOND = 125_000_000;
  public static final long WRITES_PER_SECOND = 3_000;
  private static final String CONTROLLER = ":blkio:";
  private static final String PROCESSES = "cgroup.procs";

  private final Path group;
  private final String disk;
  private final Thread endWithJvm = new Thread(this::remove);

  private WriteCap(Path group, String disk) {
    this.group = group;
    this.disk = disk;
    Runtime.getRuntime().addShutdownHook(endWithJvm);
  }

  public static boolean isPossible(Path folder) throws IOException {
    return presentGroup().filter(Files::isWritable).isPresent()
        && DeviceFigures.under(folder).isPresent();
  }

  /** Caps a running broker until this is closed. */
  public static WriteCap on(BrokerProcess broker) throws IOException {
    Path device = DeviceFigures.deviceOf(broker.folder());
    boolean isPartition = Files.exists(device.resolve("partition"));
    String disk = Files.readString(device.resolve(isPartition ? "../dev" : "dev")).strip();
    Path group = presentGroup().orElseThrow().resolve("benchmark-" + broker.pid());
    WriteCap cap = new WriteCap(Files.createDirectory(group), disk);
    Files.writeString(
        group.resolve("blkio.throttle.write_bps_device"), disk + " " + BYTES_PER_SECOND);
    Files.writeString(
        group.resolve("blkio.throttle.write_iops_device"), disk + " " + WRITES_PER_SECOND);
    Files.writeString(group.resolve(PROCESSES), Long.toString(broker.pid()));
    return cap;
  }

  /** The written bytes that went through the cap. */
  public long chargedBytes() throws IOException {
    String prefix = disk + " Write ";
    return Files.readAllLines(group.resolve("blkio.throttle.io_service_bytes")).stream()
        .filter(line -> line.startsWith(prefix))
        .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
        .sum();
  }

  private static Optional<Path> presentGroup() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
        .filter(line -> line.contains(CONTROLLER))
        .map(line -> Path.of("/sys/fs/cgroup/blkio", line.split(CONTROLLER, 2)[1]))
        .findFirst();
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
    remove();
  }

  /**
   * Deletes the cgroup, with retries: a dying broker cannot be moved out, and keeps the cgroup busy
   * until it exits.
   */
  private void remove() {
    for (int triesLeft = 100; Files.exists(group); triesLeft--) {
      try {
        for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
          Files.writeString(group.resolveSibling(PROCESSES), pid);
        }
        Files.delete(group);
      } catch (IOException e) {
        if (triesLeft == 0) {
          throw new UncheckedIOException(e);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }
}
