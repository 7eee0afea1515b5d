package io.barnabas.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.log.directory.MetaProperties;
import io.barnabas.metadata.config.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells a node whose disks are all unmounted from a new one, which its empty folders can't.
 *
 * @param wanted as {@code /etc/fstab}
 * @param mounted as {@code /proc/self/mounts}
 */
record MountTable(Path wanted, Path mounted) {
  /** Refuses a node that would begin empty under the mount point of an absent disk. */
  void requireDisks(List<Path> folders) {
    if (folders.stream().anyMatch(it -> Files.exists(it.resolve(MetaProperties.FILE_NAME)))) {
      return;
    }
    try {
      for (Path point : mountPoints(wanted)) {
        for (Path folder : folders) {
          if ((folder.toAbsolutePath().startsWith(point) || real(folder).startsWith(point))
              && !mountPoints(mounted).contains(real(point))) {
            throw new InvalidConfigException(
                "%s is empty, and %s is in %s but not mounted: mount it. To begin empty without that disk, take it out of %s"
                    .formatted(folder, point, wanted, wanted));
          }
        }
      }
    } catch (IOException | InvalidPathException e) {
      // A system without these tables gives no evidence.
    }
  }

  private static List<Path> mountPoints(Path table) throws IOException {
    return new String(Files.readAllBytes(table), UTF_8)
        .lines()
        .map(line -> line.strip().split("\\s+", -1))
        .filter(it -> it.length > 1 && !it[0].startsWith("#") && it[1].matches("/.+"))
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
