package io.barnabas.environment.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import io.barnabas.environment.Volume.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Distinguishes the mount point of an unmounted disk from an empty folder.
 *
 * <p>Every disk in {@code /etc/fstab} is expected, except a scratch disk that the machine lacks: VM
 * images list it on all machines. A detached data volume can have the very same entry, so a broker
 * that uses such a disk leaves a note on another.
 *
 * @param wanted the configured mounts, in the format of {@code /etc/fstab}
 * @param mounted the current mounts, in the format of {@code /proc/self/mounts}
 * @param devices the folder {@code /dev}
 * @param notes files that list the folders that have been used on a scratch disk
 */
public record MountTable(Path wanted, Path mounted, Path devices, List<Path> notes) {
  /** The user's home outlasts an upgrade, but not every service user has a home. */
  public static final MountTable OF_MACHINE =
      new MountTable(
          Path.of("/etc/fstab"),
          Path.of("/proc/self/mounts"),
          Path.of("/dev"),
          Stream.of("user.home", "barnabas.home")
              .flatMap(name -> Stream.ofNullable(System.getProperty(name)))
              .flatMap(MountTable::noteIn)
              .toList());

  private static Stream<Path> noteIn(String folder) {
    try {
      return Stream.of(Path.of(folder, ".barnabas-disks")).filter(Path::isAbsolute);
    } catch (InvalidPathException notInThisLocale) {
      return Stream.empty();
    }
  }

  /** Finds the mount that holds a path, or should hold it. */
  Optional<Mount> above(Path path) {
    try {
      List<MountEntry> mounts = MountEntry.read(mounted);
      for (MountEntry entry : unmountedAbove(path, mounts)) {
        if (!isLeftOver(entry, path)) {
          return Optional.of(new Mount(entry.point(), false));
        }
      }
      return holder(mounts, real(path)).map(it -> new Mount(it.point(), true));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Returns a warning if the folder is used although its scratch disk is absent. */
  public Optional<String> warning(Path folder) {
    try {
      for (MountEntry entry : unmountedAbove(folder, MountEntry.read(mounted))) {
        if (isLeftOver(entry, folder)) {
          return Optional.of(
              "/etc/fstab lists %s for %s, but this machine has no such disk, so %s is on the disk of the parent folder. Remove that line, or a disk that is attached later will hide the data"
                  .formatted(entry.device(), entry.point(), folder));
        }
      }
      return Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /**
   * Notes that a folder is in use, if it is on a scratch disk. That disk is expected from then on.
   *
   * @return a warning if no note could be written
   */
  public Optional<String> noteUse(Path folder) {
    try {
      Path real = real(folder);
      Path point = holder(MountEntry.read(mounted), real).map(MountEntry::point).orElse(null);
      if (point == null
          || wantedAbove(folder).stream()
              .noneMatch(it -> it.isForScratchDisk() && it.point().equals(point))) {
        return Optional.empty();
      }
      boolean isNoted = false;
      for (Path note : notes) {
        isNoted |= !real(note).startsWith(point) && add(note, real);
      }
      return isNoted
          ? Optional.empty()
          : Optional.of(
              "If the disk at %s is ever absent, this broker will take %s for a new folder, because it can write none of %s"
                  .formatted(point, folder, notes));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static boolean add(Path note, Path real) {
    try {
      if (!lists(note, real)) {
        Files.write(note, List.of(real.toString()), CREATE, APPEND, SYNC);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean lists(Path note, Path real) throws IOException {
    return Files.isReadable(note)
        && new String(Files.readAllBytes(note), UTF_8).lines().anyMatch(real.toString()::equals);
  }

  private boolean isLeftOver(MountEntry entry, Path path) throws IOException {
    if (!entry.isForScratchDisk()
        || entry.deviceFile().map(devices::resolve).filter(Files::notExists).isEmpty()) {
      return false;
    }
    for (Path note : notes) {
      if (lists(note, real(path))) {
        return false;
      }
    }
    return true;
  }

  /**
   * A disk counts as unmounted only if the path is on the same device as the disk's unused mount
   * point. Only mount points above the path are accessed, because others may hang.
   */
  private List<MountEntry> unmountedAbove(Path path, List<MountEntry> mounts) throws IOException {
    Optional<String> ownDevice = holder(mounts, real(path)).map(MountEntry::device);
    List<MountEntry> unmounted = new ArrayList<>();
    for (MountEntry entry : wantedAbove(path)) {
      Path place = real(entry.point());
      Optional<MountEntry> holder = holder(mounts, place);
      if (holder.filter(it -> it.point().equals(place)).isEmpty()
          && holder.map(MountEntry::device).equals(ownDevice)) {
        unmounted.add(entry);
      }
    }
    return unmounted;
  }

  private List<MountEntry> wantedAbove(Path path) throws IOException {
    Path real = real(path);
    return (Files.isReadable(wanted) ? MountEntry.read(wanted) : List.<MountEntry>of())
        .stream()
            .filter(it -> it.point().getParent() != null)
            .filter(
                it -> path.toAbsolutePath().startsWith(it.point()) || real.startsWith(it.point()))
            .toList();
  }

  /** Finds the innermost mount above a path. The last mount at a mount point hides earlier ones. */
  private static Optional<MountEntry> holder(List<MountEntry> mounts, Path real) {
    return mounts.reversed().stream()
        .filter(it -> real.startsWith(it.point()))
        .max(Comparator.comparingInt(it -> it.point().getNameCount()));
  }

  /** Resolves the links in the part of a path that exists. */
  private static Path real(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : real(parent).resolve(path.getFileName());
  }
}
