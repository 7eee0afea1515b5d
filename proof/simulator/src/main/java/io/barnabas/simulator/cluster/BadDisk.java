package io.barnabas.simulator.cluster;

import io.barnabas.environment.Volume;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One fault of one broker's disk. Damage to a file is never undone: the cluster has to repair it.
 */
final class BadDisk {
  private static final Logger LOG = LoggerFactory.getLogger(BadDisk.class);
  private static final int MAX_DOWN_NS = 500_000_000;
  private static final int HEADER_BYTES = 64;
  private static final int MAX_ROOM_BYTES = 20_000;

  enum Kind {
    NONE,
    BIT_FLIP,
    SHORTENED_FILE,
    LOST_FILE,
    FULL,
    FAILED,
    HUNG;

    boolean damagesFile() {
      return this == BIT_FLIP || this == SHORTENED_FILE || this == LOST_FILE;
    }

    /**
     * Picks a fault, favouring file damage because it has far more variants than the other faults.
     */
    static Kind any(SeededRandomness chance) {
      return chance.chance(350)
          ? List.of(BIT_FLIP, BIT_FLIP, SHORTENED_FILE, LOST_FILE).get(chance.nextInt(4))
          : chance.oneOf(List.of(values()));
    }
  }

  private final SimulatedWorld world;
  private final SimulatedCluster cluster;
  private final Kind kind;
  private final SeededRandomness chance;
  private final ClusterNode node;
  private final Path directory;
  private final Runnable onLogStartsLost;
  private String details = "";
  private boolean wasRunning;
  private boolean isInPartition;

  BadDisk(
      SimulatedWorld world,
      SimulatedCluster cluster,
      Kind kind,
      List<Path> directories,
      Runnable onLogStartsLost) {
    this.onLogStartsLost = onLogStartsLost;
    this.world = world;
    this.cluster = cluster;
    this.kind = kind;
    chance = world.randomness().fork();
    node = chance.oneOf(cluster.brokers());
    directory = chance.oneOf(directories);
  }

  /** Whether this fault justifies the node quarantining a log. */
  boolean excuses(ClusterNode other) {
    return other == node && (kind.damagesFile() || kind == Kind.FAILED);
  }

  /** Whether the node leads a partition that it can't write, though another replica could. */
  boolean blocks(SimulatedPartition partition) {
    return kind != Kind.NONE
        && !kind.damagesFile()
        && partition.image().leader() == node.id()
        && partition.image().isr().size() > 1
        && (kind != Kind.FAILED || holds(partition));
  }

  /**
   * Whether the partition's files are all in the faulty directory. A replica that was reassigned
   * away and back lives in another directory, but leaves an undeletable folder behind.
   */
  private boolean holds(SimulatedPartition partition) {
    List<Path> files =
        node.volume().fileSizes().keySet().stream()
            .filter(it -> String.valueOf(it.getParent()).endsWith("/" + partition))
            .toList();
    return !files.isEmpty() && files.stream().allMatch(it -> it.startsWith(directory));
  }

  /**
   * Whether the damage is in a partition's folder, where it may go unnoticed until the scrubber
   * reads it.
   */
  boolean needsScrub() {
    return isInPartition;
  }

  /**
   * Restarts a node that was damaged while running. A process may not notice damage to a file that
   * it has open or has already read.
   */
  void restartIfUnnoticed() {
    if (wasRunning) {
      LOG.info("Restarting {}", node);
      if (chance.chance(500)) {
        node.restartInOrder();
      } else {
        crash(node);
      }
    }
  }

  void start() {
    LOG.info("{}", this);
    switch (kind) {
      case NONE -> {}
      case BIT_FLIP, SHORTENED_FILE, LOST_FILE -> damageAtSomeMoment();
      case FULL -> node.fillDisk(chance.chance(500) ? 0 : chance.nextInt(MAX_ROOM_BYTES));
      case FAILED ->
          node.volume()
              .setFaults(
                  operation ->
                      operation.path().startsWith(directory)
                          ? FaultPlan.Fault.FAIL
                          : FaultPlan.Fault.NONE);
      case HUNG -> node.volume().setHung(true);
    }
  }

  /** Ends the fault: the disk works again and has free space. */
  void end() {
    LOG.info("End of {}", this);
    if (kind.damagesFile() && details.isEmpty()) {
      damageWhileRunning(); // The planned clean shutdown never happened.
    }
    node.makeRoom();
    node.volume().setFaults(FaultPlan.NONE);
    node.volume().setHung(false);
  }

  private void damageAtSomeMoment() {
    switch (chance.nextInt(4)) {
      case 0 -> damageWhileRunning();
      case 1 -> node.restartInOrder(() -> damage("after a clean shutdown"));
      case 2 -> {
        crash(node);
        damage("after a crash");
      }
      default -> {
        cluster.nodes().forEach(this::crash);
        damage("after a crash of all nodes");
      }
    }
  }

  private void damageWhileRunning() {
    wasRunning = true;
    damage("while running");
  }

  private void crash(ClusterNode crashed) {
    crashed.end(chance.chance(500));
    world.schedule(chance.nextInt(MAX_DOWN_NS), "restart", crashed::start);
  }

  private void damage(String moment) {
    if (!details.isEmpty()) {
      return;
    }
    SimulatedVolume volume = node.volume();
    Path file = anyFile();
    if (file.endsWith("log-start-offset-checkpoint") || file.endsWith("remote-log-checkpoint")) {
      onLogStartsLost.run();
    }
    isInPartition = String.valueOf(file.getParent()).matches(".*(?<!metadata)-\\d+");
    try {
      int position = anyPosition(volume.content(file));
      details = " %s at %d %s".formatted(file, position, moment);
      LOG.info("{}", this);
      switch (kind) {
        case BIT_FLIP -> volume.flipBit(file, 8L * position + chance.nextInt(8));
        case SHORTENED_FILE -> volume.shorten(file, position);
        default -> volume.lose(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Picks the file type first. Otherwise the single journal would rarely be picked among the many
   * indexes.
   */
  private Path anyFile() {
    Map<String, List<Path>> byType = new TreeMap<>();
    node.volume()
        .fileSizes()
        .forEach(
            (file, size) -> {
              if (size > 0 || kind == Kind.LOST_FILE) {
                byType.computeIfAbsent(typeOf(file), _ -> new ArrayList<>()).add(file);
              }
            });
    List<Path> records = byType.get(chance.chance(500) ? ".log" : ".journal");
    return chance.oneOf(
        records != null && chance.chance(400)
            ? records
            : chance.oneOf(List.copyOf(byType.values())));
  }

  private static String typeOf(Path file) {
    return (file.toString().contains("__cluster_metadata") ? "metadata" : "")
        + file.getFileName().toString().replaceAll("\\d", "");
  }

  /** Favours the start, the end and block boundaries, and avoids padding. */
  private int anyPosition(byte[] content) {
    int[] used = IntStream.range(0, content.length).filter(at -> content[at] != 0).toArray();
    if (used.length == 0) {
      return 0;
    }
    return switch (chance.nextInt(5)) {
      case 0 -> chance.nextInt(Math.min(HEADER_BYTES, content.length));
      case 1 -> used[used.length - 1 - chance.nextInt(Math.min(HEADER_BYTES, used.length))];
      case 2 -> used[chance.nextInt(used.length)] & -Volume.BLOCK_BYTES;
      default -> Math.max(0, used[chance.nextInt(used.length)] - chance.nextInt(Long.BYTES));
    };
  }

  @Override
  public String toString() {
    return kind + details + " on node " + node.id();
  }
}
