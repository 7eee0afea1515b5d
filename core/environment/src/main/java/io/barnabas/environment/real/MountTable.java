package io.barnabas.environment.real;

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
 * <p>A disk is expected if it has held the folder before, or if {@code /etc/fstab} lists it. The
 * exception is a listed scratch disk that the machine lacks: VM images list it on all machines.
 *
 * @param wanted the configured mounts, in the format of {@code /etc/fstab}
 * @param mounted the current mounts, in the format of {@code /proc/self/mounts}
 * @param devices the folder {@code /dev}
 */
public record MountTable(Path wanted, Path mounted, Path devices, UsedFolders used) {
  public static final MountTable OF_MACHINE =
      new MountTable(
          Path.of("/etc/fstab"),
          Path.of("/proc/self/mounts"),
          Path.of("/dev"),
          UsedFolders.OF_USER);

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
   * Notes that a folder is in use. Its disk is expected from then on.
   *
   * @return a warning if the folder is on a scratch disk, and no note could be written
   */
  public Optional<String> noteUse(Path folder, String address) {
    try {
      Path real = real(folder);
      List<MountEntry> mounts = Files.exists(mounted) ? MountEntry.read(mounted) : List.of();
      String disk = ownDisk(mounts, real).map(Path::toString).orElse("");
      boolean isAtRisk =
          !used.note(new UsedFolders.Use(real.toString(), disk, address))
              && wantedAbove(folder).stream()
                  .anyMatch(it -> it.isForScratchDisk() && it.point().toString().equals(disk));
      return isAtRisk
          ? Optional.of(
              "If the disk at %s is ever absent, this broker will take %s for a new folder, because it can write none of %s"
                  .formatted(disk, folder, used.files()))
          : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** Skips mounts of the same device as their parent, such as those of a service's sandbox. */
  private static Optional<Path> ownDisk(List<MountEntry> mounts, Path real) {
    MountEntry own = holder(mounts, real).orElse(null);
    Path parent = own == null ? null : own.point().getParent();
    if (own == null || parent == null) {
      return Optional.empty();
    }
    return holder(mounts, parent).filter(it -> it.device().equals(own.device())).isPresent()
        ? ownDisk(mounts, parent)
        : Optional.of(own.point());
  }

  private List<String> formerDisks(Path path) throws IOException {
    String folder = real(path).toString();
    return used.all().stream()
        .filter(it -> it.folder().equals(folder))
        .map(UsedFolders.Use::disk)
        .toList();
  }

  private boolean isLeftOver(MountEntry entry, Path path) throws IOException {
    return entry.isForScratchDisk()
        && entry.deviceFile().map(devices::resolve).filter(Files::notExists).isPresent()
        && !used.all().contains(new UsedFolders.Use(real(path).toString(), "", ""))
        && !formerDisks(path).contains(entry.point().toString());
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
    List<MountEntry> listed = Files.isReadable(wanted) ? MountEntry.read(wanted) : List.of();
    return Stream.concat(
            listed.stream(),
            formerDisks(path).stream().map(it -> new MountEntry("", Path.of(it), List.of())))
        .filter(it -> it.point().getParent() != null)
        .filter(it -> path.toAbsolutePath().startsWith(it.point()) || real.startsWith(it.point()))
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
