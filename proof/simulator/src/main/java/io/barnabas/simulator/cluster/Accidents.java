package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Accident.Scene;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stateless accidents. They last longer than the similar faults in {@link Troubles}. */
final class Accidents {
  private static final int HOUR_MS = 3_600_000;
  private static final long REDIRECT_NS = 10_000_000_000L;

  private Accidents() {}

  /**
   * Slows syncs by up to 100 ms. This corresponds to 500 ms in production, since the simulated
   * election timeout is a fifth of the default.
   */
  static void slowSyncs(Scene scene) {
    long syncNs = (20 + scene.chance().nextInt(80)) * 1_000_000L;
    boolean hitsAll = scene.chance().chance(500);
    for (ClusterNode node : scene.cluster().nodes()) {
      if (hitsAll || scene.chance().chance(500)) {
        node.volume().slowSyncsBy(syncNs);
      }
    }
    scene.pass(0, 1_000);
    long offset = scene.cluster().image().offset();
    scene.restartActiveController();
    scene
        .patience()
        .poll(() -> scene.cluster().image().offset() > offset, () -> "No metadata is committed");
  }

  /**
   * Drops either all inbound or all outbound traffic between one node and its peers. Clients still
   * reach the node.
   */
  static void oneWayPartition(Scene scene) {
    SimulatedNetwork network = scene.world().network();
    List<ClusterNode> nodes = scene.cluster().nodes();
    ClusterNode node =
        scene.chance().chance(500)
            ? scene.quorum().activeController()
            : scene.chance().oneOf(nodes);
    boolean isDeaf = scene.chance().chance(500);
    for (ClusterNode other : nodes) {
      if (other != node) {
        (isDeaf
                ? network.link(other.volume(), node.volume())
                : network.link(node.volume(), other.volume()))
            .cut();
      }
    }
    scene.pass(1_000, 3_000);
  }

  /**
   * Isolates a leader from the controllers. If it still reaches its followers, a client that gets
   * metadata only from that leader must find the successor. Otherwise the leader can't know of one,
   * and the client has to ask another broker, as with Kafka.
   */
  static void isolatedLeader(Scene scene) {
    List<ClusterNode> replicas = scene.threeBrokers();
    ClusterNode leader = replicas.getFirst();
    Canary canary = new Canary(scene, replicas);
    canary.requireWhole();
    boolean keepsFollowers =
        replicas.stream().noneMatch(it -> scene.cluster().shape().isController(it.id()))
            && scene.chance().chance(500);
    if (keepsFollowers) {
      canary.trustMetadata();
    }
    List<SimulatedLink> links = new ArrayList<>();
    for (ClusterNode other : scene.cluster().nodes()) {
      if (other != leader && !(keepsFollowers && replicas.contains(other))) {
        links.add(scene.world().network().link(leader.volume(), other.volume()));
        links.add(scene.world().network().link(other.volume(), leader.volume()));
      }
    }
    links.forEach(SimulatedLink::cut);
    canary.require(() -> canary.image().leader() != leader.id(), "keeps its isolated leader");
    long electedNs = scene.world().nowNs();
    canary.requireWrites("from a client of its isolated leader");
    if (scene.world().nowNs() - electedNs > REDIRECT_NS) {
      throw new Violation("A client stays with the isolated " + leader + " for too long");
    }
    links.forEach(SimulatedLink::heal);
    canary.finish();
  }

  /** One wall clock is wrong by up to an hour, and is then corrected. */
  static void clockJump(Scene scene) {
    // Prefer the first broker, whose clock timestamps the restore points.
    ClusterNode node =
        scene.site().mix().hasBackup() && scene.chance().chance(700)
            ? scene.cluster().brokers().getFirst()
            : scene.chance().oneOf(scene.cluster().nodes());
    int byMs = scene.chance().nextInt(2 * HOUR_MS) - HOUR_MS;
    node.jumpClock(byMs);
    scene.pass(500, 1_500);
    node.jumpClock(-byMs);
    scene.pass(0, 500);
  }

  /**
   * Stops all brokers, reverts one broker's disk to a copy from before its last run, and starts
   * that broker first. A voter keeps its current metadata log, as Raft requires.
   */
  static void revertedFolder(Scene scene) {
    List<ClusterNode> brokers = scene.cluster().brokers();
    ClusterNode node = scene.chance().oneOf(brokers);
    node.end(false);
    Map<Path, byte[]> files = DiskCopy.of(node.volume(), ClusterNode.ROOT).files();
    scene.start(node);
    scene.pass(500, 1_500);
    for (ClusterNode other : brokers) {
      if (other != node) {
        other.end(false);
        scene.pass(0, 500);
      }
    }
    node.end(false);
    if (scene.cluster().shape().isController(node.id())) {
      Map<Path, byte[]> current = DiskCopy.of(node.volume(), ClusterNode.ROOT).files();
      current.keySet().removeIf(file -> !isMetadata(file));
      files.keySet().removeIf(Accidents::isMetadata);
      files.putAll(current);
    }
    new DiskCopy(ClusterNode.ROOT, files).restoreTo(node.volume());
    node.start();
    scene.pass(500, 1_500);
  }

  /** A broker starts with an empty disk. A voter keeps its identity and its metadata log. */
  static void wipedDisk(Scene scene) {
    ClusterNode node = scene.chance().oneOf(scene.cluster().brokers());
    boolean isVoter = scene.cluster().shape().isController(node.id());
    node.end(false);
    DiskCopy rest = DiskCopy.of(node.volume(), ClusterNode.ROOT);
    rest.files()
        .keySet()
        .removeIf(file -> !isVoter || !(isMetadata(file) || file.endsWith("meta.properties")));
    rest.restoreTo(node.volume());
    scene.pass(0, 1_000);
  }

  static boolean isMetadata(Path file) {
    return file.toString().contains("__cluster_metadata");
  }

  /** Deletes one type of auxiliary file, such as the indexes or a checkpoint, on all brokers. */
  static void sameFilesDeleted(Scene scene) {
    String ending =
        scene
            .chance()
            .oneOf(
                List.of(
                    ".index",
                    ".timeindex",
                    ".snapshot",
                    "leader-epoch-checkpoint",
                    "offset-checkpoint",
                    "journal-checkpoint",
                    "remote-log-checkpoint",
                    "broker-incarnation"));
    scene.cluster().brokers().forEach(node -> node.end(false));
    if (ending.equals("offset-checkpoint") || ending.equals("remote-log-checkpoint")) {
      onLogStartsLost(scene.plainPartitions(), scene.bucket());
    }
    for (ClusterNode node : scene.cluster().brokers()) {
      DiskCopy rest = DiskCopy.of(node.volume(), ClusterNode.ROOT);
      rest.files().keySet().removeIf(file -> file.toString().endsWith(ending) && !isMetadata(file));
      rest.restoreTo(node.volume());
    }
  }

  /**
   * Lowers the expected log start offsets after their checkpoints are lost. As in Kafka, a start
   * offset inside a segment is stored only there, unless the bucket has it too.
   */
  static void onLogStartsLost(List<SimulatedPartition> partitions, Optional<Bucket> bucket) {
    for (SimulatedPartition partition : partitions) {
      PartitionHistory history = partition.history();
      long stored =
          bucket
              .map(it -> it.witnessOf(partition))
              .filter(BucketWitness::isTiered)
              .map(it -> it.catalog().startOffset())
              .orElse(0L);
      history.setConfirmedStart(Math.min(history.confirmedStart(), stored));
    }
  }

  /**
   * Deletes each replica's oldest segment, as an operator might on a full disk, but never its only
   * segment. Replicas roll independently, so they lose different offsets. For a tiered partition
   * only an uploaded segment is deleted, and no record may be lost.
   */
  static void oldestSegmentDeleted(Scene scene) {
    if (scene.chance().chance(500)) {
      scene.cluster().stopBrokers(scene.patience());
    }
    scene.cluster().brokers().forEach(node -> node.end(false));
    String ending = scene.chance().chance(500) ? ".log" : "";
    for (ClusterNode node : scene.cluster().brokers()) {
      DiskCopy rest = DiskCopy.of(node.volume(), ClusterNode.ROOT);
      for (SimulatedPartition partition : scene.plainPartitions()) {
        Path folder =
            ClusterNode.DIRECTORIES.stream()
                .map(it -> it.resolve(partition.toString()))
                .filter(it -> rest.files().keySet().stream().anyMatch(file -> file.startsWith(it)))
                .findFirst()
                .orElse(ClusterNode.ROOT.resolve(partition.toString()));
        List<String> baseOffsets =
            rest.files().keySet().stream()
                .filter(file -> file.startsWith(folder) && file.toString().endsWith(".log"))
                .map(file -> folder.relativize(file).toString().replace(".log", ""))
                .toList();
        Optional<BucketWitness> witness =
            scene.bucket().map(it -> it.witnessOf(partition)).filter(BucketWitness::isTiered);
        long limit =
            witness.map(it -> it.catalog().endOffset()).orElse(partition.history().deletionLimit());
        if (baseOffsets.size() > 1 && Long.parseLong(baseOffsets.get(1)) <= limit) {
          String oldest = folder.resolve(baseOffsets.getFirst() + ending).toString();
          rest.files().keySet().removeIf(file -> file.toString().startsWith(oldest));
          if (witness.isEmpty()) {
            partition.history().deletionAsked(Long.parseLong(baseOffsets.get(1)));
          }
        }
      }
      rest.restoreTo(node.volume());
    }
  }

  /**
   * Fills the active controller's disk, and restarts a broker so that the controller has to write.
   */
  static void fullControllerDisk(Scene scene) {
    ClusterNode active = scene.quorum().activeController();
    active.fillDisk(scene.chance().chance(500) ? 0 : scene.chance().nextInt(2_000));
    ClusterNode restarted = scene.chance().oneOf(scene.cluster().brokers());
    restarted.end(false);
    scene.pass(0, 500);
    restarted.start();
    scene.pass(500, 1_500);
    if (scene.chance().chance(500)) {
      active.end(scene.chance().chance(500));
      active.start();
      scene.pass(200, 1_000);
    }
  }
}
