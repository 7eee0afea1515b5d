package io.barnabas.broker.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where a node's settings put its data, and whether other nodes may have copies.
 *
 * @param metadataDir empty with ZooKeeper
 * @param hasPeers whether other controllers or ZooKeeper keep the metadata
 */
public record NodeFolders(
    int nodeId,
    List<Path> logDirs,
    Optional<Path> metadataDir,
    boolean isController,
    boolean hasPeers) {}
