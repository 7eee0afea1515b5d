package io.barnabas.cli.metadata;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.InitialControllers;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.quorum.InitialVoters.Voter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and replaces the metadata log of a node, on its disk. */
final class MetadataFolder {
  private static final String NAME = "__cluster_metadata-0";

  private final Volume volume = new NioVolume();
  private final BrokerConfig config;
  private final Path directory;

  MetadataFolder(BrokerConfig config) {
    if (config.cluster().zooKeeper().isPresent()) {
      throw new ClientException(
          "this node's cluster keeps its metadata in ZooKeeper: save and restore them there");
    }
    LogDirectories.requireDisks(config);
    this.config = config;
    this.directory = Path.of(config.storage().metadataLogDir()).toAbsolutePath();
  }

  Path path() {
    return directory.resolve(NAME);
  }

  /**
   * The directory that says whose the log is. The format tool formats the metadata's own too; a
   * broker does not.
   */
  private Path formatted() {
    return LogDirectories.isFormatted(directory)
        ? directory
        : Path.of(config.storage().logDirs().getFirst());
  }

  /** Whether this node is to begin a dynamic quorum, given the option {@code --standalone}. */
  boolean isOnlyVoter(boolean standalone) {
    if (standalone && !(logNamesVoters() && config.cluster().isController())) {
      throw new UsageException(
          "--standalone is for a controller with controller.quorum.bootstrap.servers");
    }
    return standalone || (logNamesVoters() && InitialControllers.knowsNoOther(config));
  }

  /** Whether it gets the metadata from the node that does. */
  boolean fetches(boolean isOnlyVoter) {
    return logNamesVoters() && !isOnlyVoter;
  }

  boolean logNamesVoters() {
    return config.cluster().isQuorum() && !config.cluster().hasFixedVoters();
  }

  /** Empty for a node that is new. */
  Optional<String> clusterId() throws IOException {
    return MetaProperties.read(volume, formatted()).flatMap(MetaProperties::clusterId);
  }

  /** Empty where there is no log. */
  Optional<MetadataCopy> read() throws IOException {
    Optional<String> cluster = clusterId();
    return cluster.isEmpty() || !volume.exists(path())
        ? Optional.empty()
        : Optional.of(MetadataCopy.read(volume, directory, cluster.get()));
  }

  /** Whether the log is readable, and no broker has ever served its cluster. */
  boolean isOfUnusedCluster() {
    try {
      return read()
          .map(MetadataCopy::image)
          .filter(it -> it.brokers().isEmpty() && it.topics().size() == 0)
          .filter(it -> BucketClaim.of(it).ownerId().isEmpty())
          .isPresent();
    } catch (IOException | MetadataStoreException _) {
      return false;
    }
  }

  /** Whether a node has written into the log; an import leaves only a snapshot. */
  boolean hasSegments() throws IOException {
    return volume.list(path()).stream().anyMatch(entry -> entry.name().endsWith(".log"));
  }

  /** Takes the lock that a running node of either make has. */
  Closeable lock() throws IOException {
    Path locked =
        config.storage().logDirs().stream()
            .map(Path::of)
            .filter(LogDirectories::isFormatted)
            .findFirst()
            .orElseGet(this::formatted);
    try {
      return volume.lock(locked.resolve(".lock"));
    } catch (FileLockedException e) {
      throw new ClientException(
          "a node runs on " + locked + ": stop all nodes of the cluster first", e);
    }
  }

  /**
   * Writes a log beside the present one.
   *
   * @param isOnlyVoter whether the log is to name this node so; else it names nobody
   */
  Path prepare(MetadataCopy copy, boolean isOnlyVoter) throws IOException {
    List<Voter> self =
        isOnlyVoter ? List.of(InitialControllers.alone(config, directoryId())) : List.of();
    InitialVoters voters = InitialControllers.of(config, self);
    Path prepared = prepareEmpty();
    voters.writeAgreed(volume, prepared, copy.image(), copy.epoch());
    if (config.cluster().isQuorum()) {
      voters.writeElection(volume, prepared, copy.epoch());
    }
    return prepared;
  }

  Uuid directoryId() throws IOException {
    return MetaProperties.read(volume, formatted())
        .flatMap(MetaProperties::directoryId)
        .orElseThrow(
            () -> new ClientException(formatted() + " has no directory.id in its meta.properties"));
  }

  Path prepareEmpty() throws IOException {
    Path prepared = LogDirectories.strayMetadataLogIn(directory);
    volume.createDirectories(prepared);
    return prepared;
  }

  /** Puts a prepared log in place; returns where the former one is kept. */
  Optional<Path> replaceBy(Path prepared) throws IOException {
    Optional<Path> kept = retire();
    volume.move(prepared, path());
    volume.syncDirectory(directory);
    return kept;
  }

  /** Puts the log aside, if there is one; returns where it is kept. */
  Optional<Path> retire() throws IOException {
    Optional<Path> kept =
        volume.exists(path())
            ? Optional.of(LogDirectories.strayMetadataLogIn(directory))
            : Optional.empty();
    if (kept.isPresent()) {
      volume.move(path(), kept.get());
    }
    return kept;
  }

  /** The voters, as the configuration or the log names them. */
  Set<Integer> controllers() throws IOException {
    return config.cluster().hasFixedVoters()
        ? config.cluster().quorum().voters().keySet()
        : KafkaMetadataLog.read(volume, directory).controllers();
  }
}
