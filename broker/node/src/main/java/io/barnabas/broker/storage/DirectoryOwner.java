package io.barnabas.broker.storage;

import io.barnabas.log.folder.MetaProperties;
import java.nio.file.Path;
import java.util.Optional;

/** Refuses a log directory that is another node's or another cluster's. */
public final class DirectoryOwner {
  private DirectoryOwner() {}

  /**
   * @param clusterId the cluster that the other directories belong to, if known
   * @throws ForeignDirectoryException if the directory is not this node's in that cluster
   */
  static void check(
      Path path,
      Optional<MetaProperties> found,
      Optional<String> clusterId,
      int nodeId,
      int version) {
    if (found.isEmpty()) {
      return;
    }
    MetaProperties owner = found.get();
    checkMode(path, owner, version);
    if (owner.nodeId() != nodeId) {
      throw new ForeignDirectoryException(
          "The log directory %s belongs to node %d, and node.id is %d: set node.id=%d, or log.dirs to this node's own folder"
              .formatted(path, owner.nodeId(), nodeId, owner.nodeId()));
    }
    Optional<String> its = owner.clusterId();
    if (clusterId.isPresent() && its.isPresent() && !its.equals(clusterId)) {
      throw new ForeignDirectoryException(
          "The log directory %s belongs to cluster %s, another one of log.dirs to cluster %s, as their meta.properties say: take one of them out of log.dirs"
              .formatted(path, its.get(), clusterId.get()));
    }
  }

  /**
   * Checks that the directories belong to the cluster that the node joins.
   *
   * @throws ForeignDirectoryException if they are another one's
   */
  static void checkCluster(Optional<String> own, Optional<String> joined) {
    if (own.isPresent() && joined.isPresent() && !own.equals(joined)) {
      throw new ForeignDirectoryException(
          "The log directories belong to cluster %s, and the controller leads cluster %s: set log.dirs to another folder, or correct controller.quorum.bootstrap.servers"
              .formatted(own.get(), joined.get()));
    }
  }

  /**
   * Checks that a directory's cluster keeps its metadata where the configuration says.
   *
   * @param version of {@link MetaProperties}, as the configuration wants it
   * @throws ForeignDirectoryException if not
   */
  public static void checkMode(Path logDir, MetaProperties owner, int version) {
    if (owner.version() != version) {
      String advice =
          version == MetaProperties.WITH_LOG
              ? "with ZooKeeper: set zookeeper.connect, or migrate it to KRaft"
              : "without ZooKeeper: leave out zookeeper.connect, set log.dirs to another folder, or migrate it";
      throw new ForeignDirectoryException(
          "The log directory %s is of a cluster %s with bin/barnabas metadata move"
              .formatted(logDir, advice));
    }
  }
}
