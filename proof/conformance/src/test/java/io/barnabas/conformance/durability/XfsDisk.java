package io.barnabas.conformance.durability;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An XFS of its own on a loop device whose power can be cut: the file system is shut down as after
 * the loss of its device. What was not synced until then, data, lengths and names, is gone when it
 * is mounted again. (What the file system has handed to the device without a flush stays, though.)
 */
public final class XfsDisk implements AutoCloseable {
  /** A sparse file; the tests write a small part of it. */
  private static final long SIZE_BYTES = 8L << 30;

  private static final String VOLUME = Path.of("../volume/volume").toAbsolutePath().toString();

  private final Path image;
  private final Path mountPoint;

  private final boolean isCapped;

  private XfsDisk(Path image, Path mountPoint, boolean isCapped) {
    this.isCapped = isCapped;
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /**
   * Makes and mounts one.
   *
   * @throws IOException with what the system says, if it can't be had here
   */
  public static XfsDisk mountedUnder(Path folder) throws IOException {
    return mountedUnder(folder, 4096);
  }

  /** The same with blocks of a size; those larger than a page need Linux 6.12. */
  public static XfsDisk mountedUnder(Path folder, int blockBytes) throws IOException {
    XfsDisk disk =
        new XfsDisk(folder.resolve("image"), Files.createDirectories(folder.resolve("xfs")), false);
    try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
      file.setLength(SIZE_BYTES);
    }
    run("mkfs.xfs", "-q", "-b", "size=" + blockBytes, disk.image.toString());
    disk.mount();
    return disk;
  }

  /** The same on the stand-in for a cloud volume. */
  static XfsDisk cappedUnder(Path folder) throws IOException {
    Path mountPoint = folder.resolve("xfs");
    String device = run("env", "GB=4", "FS=xfs", VOLUME, "up", mountPoint.toString());
    return new XfsDisk(Path.of("/dev", device.strip()), mountPoint, true);
  }

  void cap(int megabytesPerSecond, int iops) throws IOException {
    run("env", "MBPS=" + megabytesPerSecond, "IOPS=" + iops, VOLUME, "cap", mountPoint.toString());
  }

  /** Whether xfsprogs is installed. */
  static boolean isKnown() {
    return Stream.of(System.getenv("PATH").split(":", -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "mkfs.xfs")));
  }

  public Path folder() {
    return mountPoint;
  }

  /** Has everything written so far survive. */
  public void sync() throws IOException {
    run("sync", "-f", mountPoint.toString());
  }

  /** From now on every call fails, and nothing in memory reaches the device any more. */
  public void cutPower() throws IOException {
    run("xfs_io", "-x", "-c", "shutdown", mountPoint.toString());
  }

  /** Mounts what the device has; nobody may have a file of it open. */
  public void restorePower() throws IOException {
    unmount(mountPoint);
    mount();
  }

  @Override
  public void close() throws IOException {
    unmount(mountPoint);
    if (isCapped) {
      run(VOLUME, "down", mountPoint.toString());
    } else {
      Files.delete(image);
    }
  }

  private void mount() throws IOException {
    run(
        "mount",
        "-t",
        "xfs",
        "-o",
        isCapped ? "noatime" : "loop",
        image.toString(),
        mountPoint.toString());
  }

  /** Retries, because a process that another test is starting briefly holds this JVM's files. */
  static void unmount(Path mountPoint) {
    Eventually.holds(
        () -> {
          try {
            return Command.run("", List.of("umount", mountPoint.toString())).exitCode() == 0;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        () -> mountPoint + " is busy");
  }

  private static String run(String... command) throws IOException {
    Command ended = Command.run("", List.of(command));
    if (ended.exitCode() != 0) {
      throw new IOException(String.join(" ", command) + ": " + ended.errors().strip());
    }
    return ended.output();
  }
}
