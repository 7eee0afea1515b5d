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
 * Tells the mount point of an absent disk from an empty folder.
 *
 * @param wanted as {@code /etc/fstab}
 * @param mounted as {@code /proc/self/mounts}
 */
record MountTable(Path wanted, Path mounted) {
  static final MountTable OF_MACHINE =
      new MountTable(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

  /** Touches no mount point but those above the path: another may hang. */
  Optional<Mount> above(Path path) {
    try {
      Path real = real(path);
      List<Path> points = mountPoints(mounted);
      for (Path point : Files.isReadable(wanted) ? mountPoints(wanted) : List.<Path>of()) {
        if ((path.toAbsolutePath().startsWith(point) || real.startsWith(point))
            && point.getParent() != null
            && !points.contains(real(point))) {
          return Optional.of(new Mount(point, false));
        }
      }
      return points.stream()
          .filter(real::startsWith)
          .max(Comparator.comparing(Path::getNameCount))
          .map(it -> new Mount(it, true));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static List<Path> mountPoints(Path table) throws IOException {
    return new String(Files.readAllBytes(table), UTF_8)
        .lines()
        .map(line -> line.strip().split("\\s+", -1))
        .filter(it -> it.length > 1 && !it[0].startsWith("#") && it[1].startsWith("/"))
        .map(it -> Path.of(it[1].replace("\\040", " ")))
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
