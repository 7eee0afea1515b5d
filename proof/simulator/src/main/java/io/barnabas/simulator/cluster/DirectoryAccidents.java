package io.barnabas.simulator.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulator.cluster.Accident.Scene;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Accidents that hit one broker's directories. Each may affect only the partitions in the directory
 * that it hits, and must lose none of them.
 */
final class DirectoryAccidents {
  private DirectoryAccidents() {}

  /** A broker's two log directories. {@code hit} never holds the metadata log. */
  private record Directories(Path spared, Path hit) {
    static Directories of(Scene scene) {
      List<Path> both = scene.site().mix().dataDirectories();
      int hit = both.contains(ClusterNode.ROOT) ? 1 : scene.chance().nextInt(2);
      return new Directories(both.get(1 - hit), both.get(hit));
    }
  }

  /** A broker starts with an empty mount point. The disk returns, with or without a restart. */
  static void unmounted(Scene scene) {
    ClusterNode node = scene.threeBrokers().getFirst();
    Directories directories = Directories.of(scene);
    Canary spared = new Canary(scene, List.of(node)).movedTo(node, directories.spared());
    Canary hit = new Canary(scene, List.of(node)).movedTo(node, directories.hit());
    scene.endAnyhow(node);
    DiskCopy disk = DiskCopy.of(node.volume(), directories.hit());
    new DiskCopy(directories.hit(), Map.of()).restoreTo(node.volume());
    scene.start(node);
    spared.requireWrites("while the other directory is not mounted");
    scene.pass(300, 1_500);
    if (scene.chance().chance(500)) {
      scene.endAnyhow(node);
    }
    disk.restoreTo(node.volume());
    scene.start(node);
    List.of(spared, hit).forEach(Canary::finish);
  }

  /**
   * Hangs one log directory. The broker follows the same leader in both directories, so their
   * partitions may share a fetcher.
   */
  static void hung(Scene scene) {
    List<ClusterNode> nodes = scene.threeBrokers();
    ClusterNode node = nodes.getLast();
    Directories directories = Directories.of(scene);
    Canary led = new Canary(scene, List.of(node)).movedTo(node, directories.spared());
    Canary followed = new Canary(scene, nodes).movedTo(node, directories.spared());
    Canary hit =
        new Canary(scene, scene.chance().chance(500) ? nodes : nodes.reversed())
            .movedTo(node, directories.hit());
    hit.requireWhole();
    node.volume().setHung(directories.hit(), true);
    // Usually exceeds log.disk.timeout.ms, so that the broker detects the hung directory.
    scene.pass(1_500, 4_000);
    hit.requireWrites("on the brokers whose directories work");
    led.requireWrites("while the other directory hangs");
    followed.requireWrites("while a follower's other directory hangs");
    followed.requireWhole();
    node.volume().setHung(directories.hit(), false);
    List.of(led, followed, hit).forEach(Canary::finish);
  }

  /**
   * A node loses its metadata directory, which is then reformatted. A voter is chosen only if the
   * quorum can distinguish its new log from the old one.
   */
  static void metadataLost(Scene scene) {
    SimulatedCluster cluster = scene.cluster();
    scene.threeBrokers().stream()
        .filter(it -> cluster.shape().canLoseDiskOf(it.id()))
        .filter(it -> !cluster.lostDirectories().contains(ClusterShape.firstDirectoryOf(it.id())))
        .findFirst()
        .ifPresent(it -> loseMetadata(scene, it));
  }

  private static void loseMetadata(Scene scene, ClusterNode node) {
    Canary canary = new Canary(scene, List.of(node));
    scene.endAnyhow(node);
    List<Path> kept = scene.site().mix().dataDirectories();
    DiskCopy rest = DiskCopy.of(node.volume(), ClusterNode.ROOT);
    rest.files().keySet().removeIf(file -> kept.stream().noneMatch(file::startsWith));
    rest.restoreTo(node.volume());
    scene.cluster().lostDirectories().add(ClusterShape.firstDirectoryOf(node.id()));
    scene.cluster().shape().formatAgain(node.id(), node.volume());
    scene.pass(0, 1_000);
    scene.start(node);
    canary.finish();
    scene.patience().poll(scene.quorum()::seesAllVote, () -> node + " does not get its vote back");
  }

  /**
   * Imitates running rsync without --delete twice: while the broker runs, and after its shutdown.
   * Deleted files therefore reappear.
   */
  static void copiedTwice(Scene scene) {
    ClusterNode node = scene.threeBrokers().getFirst();
    Canary canary = new Canary(scene, List.of(node));
    DiskCopy copy = DiskCopy.of(node.volume(), ClusterNode.ROOT);
    scene.pass(500, 2_500);
    scene.shutDown(node);
    Map<Path, byte[]> last = DiskCopy.of(node.volume(), ClusterNode.ROOT).files();
    // After a failed shutdown the broker may reject such a copy, so imitate --delete for those
    // directories.
    copy.files().keySet().removeIf(file -> isInUnlistedDirectory(file, last));
    copy.files().putAll(last);
    copy.restoreTo(node.volume());
    scene.start(node);
    canary.finish();
  }

  private static boolean isInUnlistedDirectory(Path file, Map<Path, byte[]> files) {
    Path directory = file.getParent();
    while (directory != null && !files.containsKey(directory.resolve("generations"))) {
      directory = directory.getParent();
    }
    return directory != null
        && !new String(
                files.getOrDefault(directory.resolve(".kafka_cleanshutdown"), new byte[0]), UTF_8)
            .contains("inventory");
  }

  /**
   * Segments lose their unsynced data, as on a full thin-provisioned volume. The journal still has
   * the records.
   */
  static void failedWriteBack(Scene scene) {
    ClusterNode node = scene.threeBrokers().getFirst();
    Canary canary = new Canary(scene, List.of(node));
    SimulatedVolume volume = node.volume();
    volume.setFaults(
        operation -> {
          if (operation.kind() != FaultPlan.Kind.SYNC || !isSegment(operation.path())) {
            return FaultPlan.Fault.NONE;
          }
          volume.failWriteBack(operation.path()::equals);
          return FaultPlan.Fault.FAIL;
        });
    boolean keepsSizes = scene.chance().chance(500);
    for (int round = 0; round < 3; round++) {
      scene.pass(100, 800);
      volume.failWriteBack(DirectoryAccidents::isSegment);
      volume.evictPages(keepsSizes);
    }
    volume.setFaults(FaultPlan.NONE);
    canary.requireWrites("after a failed write-back");
    // Sometimes restart the broker, since data in its memory could hide a hole in a segment.
    if (scene.chance().chance(500)) {
      scene.endAnyhow(node);
      scene.start(node);
    }
    canary.finish();
  }

  private static boolean isSegment(Path file) {
    return file.toString().endsWith(".log") && !Accidents.isMetadata(file);
  }
}
