package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Mix.Feature;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The faults of one cluster's {@link Mix}. Each disk fault and accident happens once, and the
 * cluster heals between them.
 */
public final class Hardships {
  private static final Logger LOG = LoggerFactory.getLogger(Hardships.class);
  private static final long MS = 1_000_000;
  private static final long SCRUB_PASS_NS = 1_000 * MS;

  private final SimulatedWorld world;
  private final Patience patience;
  private final Site site;
  private final Mix mix;
  private final SimulatedCluster cluster;
  private final SeededRandomness chance;
  private final ClusterClients clients;
  private final List<BadDisk> badDisks = new ArrayList<>();
  private final List<Accident> accidents = new ArrayList<>();
  private @Nullable BadDisk unsettled;

  Hardships(SimulatedWorld world, Patience patience, Site site) {
    this.world = world;
    this.patience = patience;
    this.site = site;
    mix = site.mix();
    cluster = site.cluster();
    chance = world.randomness().fork();
    clients = site.newClients();
  }

  /**
   * Starts node faults and reassignments, and returns an action that ends them.
   *
   * @param withDisk whether to start the next disk fault too, if possible
   */
  public Runnable beginStorm(boolean withDisk) {
    Troubles troubles = newTroubles();
    Administrator administrator = newAdministrator();
    List<Runnable> ends = new ArrayList<>(List.of(administrator::end, troubles::end));
    if (withDisk && unsettled == null && hasDiskFaultLeft()) {
      ends.addFirst(spoilDisk()::end);
    }
    return () -> ends.forEach(Runnable::run);
  }

  private Troubles newTroubles() {
    Troubles troubles = new Troubles(world, cluster, site.quorum(), mix.troubles());
    troubles.start();
    return troubles;
  }

  private Administrator newAdministrator() {
    Administrator administrator = new Administrator(clients, site.partitions(), cluster);
    if (mix.has(Feature.REASSIGNMENT) && !site.partitions().isEmpty()) {
      administrator.start();
    }
    return administrator;
  }

  private boolean hasDiskFaultLeft() {
    return badDisks.size() < mix.diskFaults().size();
  }

  private BadDisk spoilDisk() {
    BadDisk disk =
        new BadDisk(
            world,
            cluster,
            mix.diskFaults().get(badDisks.size()),
            mix.dataDirectories(),
            () -> Accidents.onLogStartsLost(plainPartitions(), site.bucket()));
    badDisks.add(disk);
    unsettled = disk;
    disk.start();
    return disk;
  }

  /**
   * Runs the disk faults that {@link #beginStorm} has not used.
   *
   * @param hasWriters whether producers are running; without them a leader cannot notice that its
   *     disk rejects writes
   */
  public void sufferDiskFaults(boolean hasWriters) {
    while (hasDiskFaultLeft()) {
      settle(true);
      pass(200, 1_000);
      Troubles troubles = newTroubles();
      Administrator administrator = newAdministrator();
      pass(200, 1_500);
      BadDisk disk = spoilDisk();
      pass(500, 1_500);
      administrator.end();
      if (hasWriters && mix.troubles().isEmpty()) {
        requireHandOver(disk);
      }
      disk.end();
      troubles.end();
      site.awaitHealth();
      boolean isLast = !hasDiskFaultLeft() && accidents.size() == mix.accidents().size();
      settle(!isLast || chance.chance(700));
    }
  }

  /**
   * Lets the cluster find and repair the last fault's damage. Otherwise the next fault would mean
   * two bad disks at once.
   */
  void settle(boolean restarts) {
    BadDisk disk = unsettled;
    if (disk == null) {
      return;
    }
    if (restarts) {
      disk.restartIfUnnoticed();
      site.awaitHealth();
    }
    if (disk.needsScrub()) {
      patience.waitFor(() -> false, SCRUB_PASS_NS);
      site.awaitHealth();
    }
    unsettled = null;
    requireGoodReplicasUnharmed();
  }

  public boolean hasAccidentLeft() {
    return accidents.size() < mix.accidents().size();
  }

  public void sufferAccidents() {
    while (hasAccidentLeft()) {
      settle(true);
      pass(200, 1_000);
      site.awaitRest();
      Accident.Kind kind = mix.accidents().get(accidents.size());
      LOG.info("{} in {}", kind, site);
      accidents.add(kind.create());
      accidents
          .getLast()
          .happen(new Accident.Scene(world, site, patience, chance, plainPartitions()));
      LOG.info("End of {}", kind);
      new Troubles(world, cluster, site.quorum()).end();
      site.awaitHealth();
      requireGoodReplicasUnharmed();
    }
  }

  private List<SimulatedPartition> plainPartitions() {
    return site.partitions().stream().filter(it -> it.topic().equals(PlainWorkload.TOPIC)).toList();
  }

  private void requireHandOver(BadDisk disk) {
    for (SimulatedPartition partition : plainPartitions()) {
      patience.poll(
          () -> !disk.blocks(partition),
          () -> partition + " is not handed over: " + partition.image());
    }
  }

  /** Whether a broker may have lost files, or been given old ones. */
  public boolean mayHaveLostFiles(int broker) {
    return isExcused(cluster.broker(broker))
        || mix.accidents().stream()
            .limit(accidents.size())
            .anyMatch(Set.of(Accident.Kind.WIPED_DISK, Accident.Kind.REVERTED_FOLDER)::contains);
  }

  private boolean isExcused(ClusterNode node) {
    return badDisks.stream().anyMatch(disk -> disk.excuses(node))
        || accidents.stream().anyMatch(accident -> accident.excuses(node));
  }

  /**
   * Requires that no node with a healthy disk has quarantined a file. Self-repair would otherwise
   * hide a bug that corrupts logs.
   */
  void requireGoodReplicasUnharmed() {
    for (ClusterNode node : cluster.brokers()) {
      if (!isExcused(node)) {
        for (Path file : node.volume().fileSizes().keySet()) {
          String name = file.toString();
          if (name.contains(".corrupt") || (name.contains(".diverged") && !site.mayBeCut(file))) {
            throw new Violation("%s has a good disk, and has quarantined %s".formatted(node, file));
          }
        }
      }
    }
  }

  private void pass(int minMs, int maxMs) {
    patience.waitFor(() -> false, (minMs + chance.nextInt(maxMs - minMs)) * MS);
  }

  /** Lists the disk faults and accidents that have started. */
  @Override
  public String toString() {
    return Stream.concat(badDisks.stream(), mix.accidents().stream().limit(accidents.size()))
        .toList()
        .toString();
  }
}
