package io.barnabas.console.alert;

import io.barnabas.console.figures.ClusterFigures;
import io.barnabas.console.figures.ReplicaFigures;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds partitions without leader and brokers that are gone, in the whole cluster, and disks of
 * this broker that fill. What is over at the next sample was none: a new leader is elected at once.
 */
final class BrokerCheck {
  private static final int FEW_PERCENT = 10;
  private static final int ALL_PERCENT = 100;

  /** A repair may be over between two samples; the disk that needed it is still worth a look. */
  private static final int CORRUPTION_SAMPLES = 30;

  private final List<Path> logDirs;
  private long corruptions;
  private int samplesSinceCorruption = CORRUPTION_SAMPLES;
  private Set<String> lastNames = Set.of();

  BrokerCheck(List<Path> logDirs) {
    this.logDirs = logDirs;
  }

  /** Takes a sample. */
  List<Finding> add(ClusterFigures cluster) {
    List<Finding> found = new ArrayList<>();
    if (cluster.withoutLeader() > 0) {
      found.add(
          new Finding(
              Finding.Kind.WITHOUT_LEADER,
              "",
              "%,d partitions have no leader: nobody can write to them or read them."
                  .formatted(cluster.withoutLeader()),
              "Every partition has a leader again."));
    }
    for (int broker : cluster.fenced()) {
      found.add(
          new Finding(
              Finding.Kind.BROKER_GONE,
              Integer.toString(broker),
              "Broker " + broker + " is gone.",
              "Broker " + broker + " is there again."));
    }
    checkReplicas(cluster.replicas(), found);
    logDirs.forEach(directory -> checkDisk(directory, found));
    Set<String> names = new HashSet<>(found.stream().map(Finding::name).toList());
    found.removeIf(finding -> !lastNames.contains(finding.name()));
    lastNames = names;
    return found;
  }

  private void checkReplicas(ReplicaFigures replicas, List<Finding> found) {
    samplesSinceCorruption = replicas.corruptions() > corruptions ? 0 : samplesSinceCorruption + 1;
    corruptions = replicas.corruptions();
    if (replicas.corrupt() > 0 || samplesSinceCorruption < CORRUPTION_SAMPLES) {
      found.add(
          new Finding(
              Finding.Kind.REPLICA_CORRUPT,
              "",
              "Corrupt or lost data was found on this broker; %,d replicas await repair. Its log names the files."
                  .formatted(replicas.corrupt()),
              "No replica of this broker is corrupt any more."));
    }
    if (replicas.unwritable() > 0) {
      found.add(
          new Finding(
              Finding.Kind.REPLICA_UNWRITABLE,
              "",
              "%,d replicas of this broker can't be written: their disk is full, hangs or has failed."
                  .formatted(replicas.unwritable()),
              "All replicas of this broker can be written again."));
    }
  }

  private static void checkDisk(Path directory, List<Finding> found) {
    try {
      FileStore disk = Files.getFileStore(directory);
      long percent = disk.getUsableSpace() * ALL_PERCENT / Math.max(1, disk.getTotalSpace());
      if (percent < FEW_PERCENT) {
        found.add(
            new Finding(
                Finding.Kind.DISK_FILLS,
                directory.toString(),
                "The disk of %s has %d %% left.".formatted(directory, percent),
                "The disk of " + directory + " has room again."));
      }
    } catch (IOException e) {
      found.add(
          new Finding(
              Finding.Kind.DIRECTORY_FAILED,
              directory.toString(),
              "The folder " + directory + " has failed.",
              "The folder " + directory + " works again."));
    }
  }
}
