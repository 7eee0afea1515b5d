package io.barnabas.broker.takeover;

import io.barnabas.broker.storage.LogDirs;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.metadata.takeover.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes Kafka's log directories over at the start of a broker, where they are Kafka's: puts a
 * metadata log of ours in the place of Kafka's, which is kept. The logs of partitions stay as they
 * are. It is done whole or not at all, and a crash leaves something to be done again.
 *
 * <p>That is for a Kafka that was a cluster by itself. One node of several goes on in Kafka's
 * metadata log as it is.
 */
public final class KafkaTakeover {
  private static final Logger log = LoggerFactory.getLogger(KafkaTakeover.class);

  private final KafkaDirectories directories;
  private final long timestampMs;
  private final BrokerConfig config;
  private final List<Path> withJournal;

  private KafkaTakeover(
      KafkaDirectories directories, BrokerConfig config, List<Path> withJournal, long timestampMs) {
    this.config = config;
    this.withJournal = withJournal;
    this.directories = directories;
    this.timestampMs = timestampMs;
  }

  /**
   * Completes when the metadata log can be opened, or there is none yet; fails with {@link
   * TakeoverRefusedException} where that can't be.
   *
   * @param home where the directories were opened
   */
  public static CompletionStage<Void> of(Shard home, LogDirs logDirs, BrokerConfig config) {
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    KafkaDirectories directories =
        new KafkaDirectories(
            logDirs.directories().stream().map(DirectorySummary::of).toList(), metadataDir);
    KafkaTakeover takeover =
        new KafkaTakeover(directories, config, logDirs.journals().leftIn(), home.clock().wallMs());
    return home.disk()
        .lane(metadataDir.hashCode())
        .submit(
            volume -> {
              takeover.run(volume);
              return true;
            })
        .thenAccept(_ -> {});
  }

  private void run(Volume volume) throws IOException {
    if (config.cluster().zooKeeper().isPresent()) {
      if (directories.haveLostIds()) {
        requireNoJournal(volume);
      }
      return;
    }
    Path metadataDir = directories.metadataDir();
    if (config.cluster().isController()) {
      directories.requireMetadata(volume);
    }
    if (KafkaMetadataLog.finish(volume, metadataDir)) {
      log.info("The take-over of Kafka's directory {} is completed", metadataDir);
    }
    if (!directories.areKafkas(volume)) {
      return;
    }
    requireNoJournal(volume);
    if (directories.haveBarrier(volume)
        && KafkaMetadataLog.wasOurs(volume, metadataDir.resolve(DirectorySurvey.METADATA_FOLDER))) {
      log.warn(
          "Apache Kafka has failed to start on {}. Run `barnabas rollback` before you start Kafka",
          metadataDir);
      if (config.cluster().isAlone()) {
        KafkaMetadataLog.dropElection(volume, metadataDir);
      }
      KafkaMetadataLog.dropIndexes(volume, metadataDir);
      return;
    }
    TakeoverPlan plan =
        namesOtherNodes(config.cluster())
            ? null
            : TakeoverPlan.make(volume, directories, directories.owner(volume));
    if (plan == null || (config.cluster().isQuorum() && plan.hasOtherNodes())) {
      KafkaMetadataLog.dropIndexes(volume, metadataDir);
      log.info("This node takes the place of an Apache Kafka, with its data in {}", metadataDir);
      warnOfRollback();
      return;
    }
    if (!plan.isPossible()) {
      throw new TakeoverRefusedException(plan.refusal(metadataDir));
    }
    ClusterImage image = new LongerRetention(config).keptIn(plan.takenOver());
    Path kept = plan.log().replace(volume, metadataDir, image, timestampMs);
    tell(plan, kept);
  }

  static boolean namesOtherNodes(ClusterConfig cluster) {
    return !cluster.isBroker()
        || !cluster.isController()
        || (cluster.isQuorum() && Set.copyOf(cluster.controllers()).size() > 1);
  }

  /** Kafka does not know journals. Its logs may have other records at the same offsets by now. */
  private void requireNoJournal(Volume volume) throws IOException {
    for (Path directory : withJournal) {
      if (!new KafkaBarrier(directory).exists(volume)) {
        throw new TakeoverRefusedException(outdatedJournal(directory));
      }
    }
  }

  static String outdatedJournal(Path directory) {
    return "Apache Kafka has run on %s since Barnabas crashed there, so the journal no longer fits the logs: move the files *.journal away (bin/kafka-dump-log.sh shows what is in them)"
        .formatted(directory);
  }

  private static void warnOfRollback() {
    log.warn(
        "To go back to Apache Kafka, stop this node, and run `barnabas rollback --config server.properties` before you start Kafka");
  }

  private static void tell(TakeoverPlan plan, Path kept) {
    log.info(
        "Taken over from Apache Kafka: cluster {}, node {}, {} topics with {} partitions; Kafka's own metadata log is kept as {}",
        plan.image().clusterId(),
        plan.owner().nodeId(),
        plan.image().topics().size(),
        plan.partitionCount(),
        kept);
    warnOfRollback();
    if (!plan.wasClosedInOrder()) {
      log.warn("Kafka had no clean shutdown: its logs are recovered from their recovery points");
    }
    plan.findings(Finding.Weight.KEPT).forEach(text -> log.warn("Kept: {}", text));
    plan.findings(Finding.Weight.LEFT_BEHIND)
        .forEach(text -> log.info("Left in Kafka's metadata log: {}", text));
  }
}
