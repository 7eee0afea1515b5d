package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.observability.status.ReplicaFigures;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what is wrong with this broker's own replicas and disks. */
final class BrokerCheck {
  private static final Set<Kind> KINDS =
      Set.of(Kind.REPLICA_CORRUPT, Kind.REPLICA_UNWRITABLE, Kind.DISK_FILLS, Kind.DIRECTORY_FAILED);
  private static final int FEW_PERCENT = 10;
  private static final int ALL_PERCENT = 100;

  private final List<Path> logDirs;

  /** A repair may be over between two samples; the disk that needed it is still worth a look. */
  private final RecentCounterIncrease corruptions = new RecentCounterIncrease();

  BrokerCheck(List<Path> logDirs) {
    this.logDirs = logDirs;
  }

  static boolean checks(Finding finding) {
    return KINDS.contains(finding.kind());
  }

  /** Takes a sample. */
  List<Finding> add(ReplicaFigures replicas, List<DiskOutlook> outlooks) {
    List<Finding> found = new ArrayList<>();
    if (corruptions.add(replicas.corruptions()) > 0 || replicas.corrupt() > 0) {
      found.add(Finding.of(Kind.REPLICA_CORRUPT, "", replicas.corrupt()));
    }
    if (replicas.unwritable() > 0) {
      String floods =
          outlooks.stream()
              .filter(it -> !it.refused().isEmpty())
              .map(DiskOutlook::culprits)
              .collect(Collectors.joining(", "));
      found.add(new Finding(Kind.REPLICA_UNWRITABLE, "", replicas.unwritable(), 0, floods));
    }
    logDirs.forEach(directory -> checkDisk(directory, outlooks, found));
    return found;
  }

  private static void checkDisk(Path directory, List<DiskOutlook> outlooks, List<Finding> found) {
    try {
      FileStore disk = Files.getFileStore(directory);
      long percent = disk.getUsableSpace() * ALL_PERCENT / Math.max(1, disk.getTotalSpace());
      String about = directory.toString();
      Optional<DiskOutlook> outlook =
          outlooks.stream()
              .filter(
                  it ->
                      Path.of(it.path())
                          .toAbsolutePath()
                          .normalize()
                          .equals(directory.toAbsolutePath().normalize()))
              .findAny();
      if (outlook.isPresent()) {
        long seconds = outlook.get().refused().isEmpty() ? outlook.get().secondsLeft() : 0;
        found.add(new Finding(Kind.DISK_FILLS, about, percent, seconds, outlook.get().culprits()));
      } else if (percent < FEW_PERCENT) {
        found.add(Finding.of(Kind.DISK_FILLS, about, percent));
      }
    } catch (IOException e) {
      found.add(Finding.of(Kind.DIRECTORY_FAILED, directory.toString(), 0));
    }
  }
}
