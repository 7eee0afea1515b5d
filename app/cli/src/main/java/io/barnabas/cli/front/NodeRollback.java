package io.barnabas.cli.front;

import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.storage.OfflineRecovery;
import io.barnabas.broker.takeover.RollbackPlan;
import io.barnabas.broker.takeover.ZooKeeperCluster;
import io.barnabas.cli.storage.InitialControllers;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.config.StorageConfig;
import io.barnabas.config.TopicConfig;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Volume;
import io.barnabas.log.DataLoss;
import io.barnabas.log.FileChange;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters.Voter;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Carries out a {@link RollbackPlan}. Each step can be repeated, and a {@link KafkaBarrier} keeps
 * Kafka out while the journal or the metadata log is incomplete.
 */
record NodeRollback(Volume volume, BrokerConfig config, PrintStream out) {
  private Path metadataDir() {
    return Path.of(config.storage().metadataLogDir());
  }

  /**
   * Completes the swap of the metadata logs, if an earlier run was killed between its two renames.
   */
  void finishInterrupted() throws IOException {
    List<Path> logDirs =
        new LogDirectories(config).paths().stream().filter(LogDirectories::isFormatted).toList();
    requireOwner(logDirs);
    whileLocked(logDirs, _ -> KafkaMetadataLog.finish(volume, metadataDir()));
  }

  /** Kafka could not change the files that root would leave. */
  private static void requireOwner(List<Path> logDirs) throws IOException {
    for (Path logDir : logDirs) {
      String owner = Files.getOwner(logDir.resolve(MetaProperties.FILE_NAME)).getName();
      if ("root".equals(System.getProperty("user.name")) && !owner.equals("root")) {
        throw new ClientException(
            "%s belongs to the user %s: run this command as that user".formatted(logDir, owner));
      }
    }
  }

  void run(RollbackPlan plan) throws IOException {
    for (Path logDir : plan.unclean()) {
      recover(logDir, plan.image());
    }
    whileLocked(plan.logDirs(), _ -> handOver(plan));
  }

  private void recover(Path logDir, ClusterImage image) {
    BrokerConfig effective = EffectiveConfig.of(config, image);
    StorageConfig storage = effective.storage();
    var terms =
        new JournalTerms(
            storage.journalFileBytes(), storage.journalFiles(), storage.journalBypassBytes());
    DataLoss loss =
        LogDirectories.run(
            shard ->
                OfflineRecovery.run(
                    shard,
                    logDir,
                    terms,
                    topic ->
                        TopicTerms.of(
                                TopicConfig.resolve(
                                    effective.layers(),
                                    image.configs(ConfigResource.ofTopic(topic))),
                                storage.producerIdExpirationMs())
                            .logConfig()));
    if (loss.isLikely()) {
      out.println("Warning: " + logDir + " may have lost acknowledged records: " + loss.reason());
    }
  }

  private void handOver(RollbackPlan plan) throws IOException {
    for (Path logDir : plan.logDirs()) {
      new KafkaBarrier(logDir).raise(volume);
      volume.delete(logDir.resolve(CheckpointFile.CLEANER_OFFSET.fileName()));
    }
    for (Path copy : plan.unfinishedMoves()) {
      volume.deleteRecursively(copy);
    }
    if (config.cluster().zooKeeper().isEmpty()) {
      formatMetadataDir(plan.owner());
      if (plan.forKafka().isPresent()) {
        writeMetadata(plan.forKafka().get(), plan.owner().nodeId());
      }
      for (Path kept : KafkaMetadataLog.keptIn(volume, metadataDir())) {
        volume.move(kept, asideName());
      }
      volume.syncDirectory(metadataDir());
      new KafkaBarrier(metadataDir()).liftInMetadataLog(volume);
    } else if (plan.image().acls().contains(SchemasClaim.ACL)) {
      new ZooKeeperCluster(volume, config).dropSchemasClaim();
    }
    for (Path logDir : plan.logDirs()) {
      new KafkaBarrier(logDir).lift(volume);
      volume.syncDirectory(logDir);
    }
  }

  /**
   * Kafka requires that of a separate {@code metadata.log.dir}. Until now, the quorum knew the node
   * by its first log directory.
   */
  private void formatMetadataDir(MetaProperties first) throws IOException {
    if (!LogDirectories.isFormatted(metadataDir())) {
      var owner =
          new MetaProperties(
              first.clusterId(), first.nodeId(), Optional.of(Uuid.random(UUID::randomUUID)));
      volume.replace(metadataDir().resolve(MetaProperties.FILE_NAME), owner.encode());
    }
  }

  private void writeMetadata(MetadataCopy copy, int nodeId) throws IOException {
    ClusterConfig cluster = config.cluster();
    List<Voter> voters = List.of();
    if (cluster.isQuorum() && !cluster.hasFixedVoters()) {
      Uuid directoryId =
          MetaProperties.read(volume, metadataDir())
              .flatMap(MetaProperties::directoryId)
              .orElseThrow(() -> new IOException(metadataDir() + " has no directory.id"));
      voters = List.of(InitialControllers.alone(config, directoryId));
    }
    Path prepared = KafkaMetadataLog.prepare(volume, metadataDir());
    InitialControllers.of(config, voters).writeAgreed(volume, prepared, copy.image(), copy.epoch());
    KafkaMetadataLog.markAsKafkas(volume, prepared, nodeId, copy.epoch());
    KafkaMetadataLog.swap(volume, metadataDir(), asideName());
  }

  private Path asideName() {
    return LogDirectories.strayMetadataLogIn(metadataDir());
  }

  private void whileLocked(List<Path> logDirs, FileChange change) throws IOException {
    if (logDirs.isEmpty()) {
      change.make(volume);
      return;
    }
    try (Closeable _ = volume.lock(logDirs.getFirst().resolve(".lock"))) {
      whileLocked(logDirs.subList(1, logDirs.size()), change);
    } catch (FileLockedException e) {
      throw new ClientException(logDirs.getFirst() + " is in use by a broker: stop it first", e);
    }
  }
}
