package io.barnabas.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Describes this broker to ZooKeeper.
 *
 * @param mark the same for every run on this machine and log directory, and for no other. The
 *     directory is locked, so a znode of another session with this mark is that of a dead one
 */
public record Candidate(BrokerConfig config, String clusterId, String mark) {
  /** A copy of a directory has its id, so the machine and the path count too. */
  public static Candidate of(
      BrokerConfig config, String clusterId, String hostName, List<Uuid> directoryIds) {
    List<Path> paths =
        config.storage().logDirs().stream().map(it -> Path.of(it).toAbsolutePath()).toList();
    return new Candidate(
        config,
        clusterId,
        Uuid.of(UUID.nameUUIDFromBytes((hostName + paths + directoryIds).getBytes(UTF_8)))
            .toString());
  }

  int id() {
    return config.nodeId();
  }

  ZooKeeperSettings settings() {
    return config.cluster().zooKeeper().orElseThrow();
  }
}
