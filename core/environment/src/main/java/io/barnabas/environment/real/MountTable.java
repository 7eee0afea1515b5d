package io.barnabas.environment.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Distinguishes the mount point of an unmounted disk from an empty folder.
 *
 * @param wanted the configured mounts, in the format of {@code /etc/fstab}
 * @param mounted the current mounts, in the format of {@code /proc/self/mounts}
 */
record MountTable(Path wanted, Path mounted) {
  static final MountTable OF_MACHINE =
      new MountTable(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

  private record Entry(String device, Path point, boolean isOfCloudInit) {
    /** Whether this is a stale cloud-init entry from a VM image, for a missing scratch disk. */
    boolean isLeftOver() {
      return isOfCloudInit
          && point.equals(Path.of("/mnt"))
          && device.startsWith("/dev/")
          && Files.notExists(Path.of(device));
    }
  }

  /**
   * Finds the mount that holds a path, or should hold it. A disk counts as unmounted only if the
   * path is on the same device as the disk's unused mount point. Only mount points above the path
   * are accessed, because others may hang.
   */
  Optional<Mount> above(Path path) {
    try {
      Path real = real(path);
      List<Entry> mounts = entries(mounted);
      Optional<Entry> own = holder(mounts, real);
      for (Entry entry : Files.isReadable(wanted) ? entries(wanted) : List.<Entry>of()) {
        Path point = entry.point();
        if ((path.toAbsolutePath().startsWith(point) || real.startsWith(point))
            && point.getParent() != null
            && !entry.isLeftOver()) {
          Path place = real(point);
          Optional<Entry> holder = holder(mounts, place);
          if (holder.filter(it -> it.point().equals(place)).isEmpty()
              && holder.map(Entry::device).equals(own.map(Entry::device))) {
            return Optional.of(new Mount(point, false));
          }
        }
      }
      return own.map(it -> new Mount(it.point(), true));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Finds the innermost mount above a path. The last mount at a mount point hides earlier ones. */
  private static Optional<Entry> holder(List<Entry> mounts, Path real) {
    return mounts.reversed().stream()
        .filter(it -> real.startsWith(it.point()))
        .max(Comparator.comparingInt(it -> it.point().getNameCount()));
  }

  private static List<Entry> entries(Path table) throws IOException {
    return new String(Files.readAllBytes(table), UTF_8)
        .lines()
        .map(line -> line.strip().split("\\s+", -1))
        .filter(it -> it.length > 1 && !it[0].startsWith("#") && it[1].startsWith("/"))
        .map(
            it ->
                new Entry(
                    it[0],
                    Path.of(it[1].replace("\\040", " ")),
                    it.length > 3 && it[3].contains("comment=cloudconfig")))
        .toList();
  }

  /** Resolves the links in the part of a path that exists. */
  private static Path real(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : real(parent).resolve(path.getFileName());
  }
}
