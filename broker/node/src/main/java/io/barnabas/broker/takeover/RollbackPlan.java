package io.barnabas.broker.takeover;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Volume;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.metadata.store.MetadataLogCheck;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.metadata.takeover.KafkaImage;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.metadata.takeover.RollbackReview;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes what a stopped node needs before Apache Kafka can start on its directories.
 *
 * @param image the cluster's metadata
 * @param unclean the log directories whose journal has to be written into the segments
 * @param unfinishedMoves copies of partitions that were being moved between log directories
 * @param forKafka the metadata log to write, unless Kafka can use the present one
 */
public record RollbackPlan(
    MetaProperties owner,
    List<Path> logDirs,
    ClusterImage image,
    List<Path> unclean,
    List<Path> unfinishedMoves,
    Optional<MetadataCopy> forKafka,
    List<Finding> findings) {

  /**
   * Reads the directories, and changes nothing. Blocking.
   *
   * @param release the Kafka that will run; by default, the one that was taken over
   * @throws TakeoverRefusedException if the directories or the metadata can't be used
   */
  public static RollbackPlan make(
      Volume volume, BrokerConfig config, Optional<MetadataVersion> release) throws IOException {
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    KafkaDirectories directories =
        new KafkaDirectories(ownDirectories(volume, config), metadataDir);
    RollbackLogs logs = new RollbackLogs(volume, directories.directories());
    List<Finding> findings = new ArrayList<>();
    MetaProperties owner = directories.directories().getFirst().metaProperties().orElseThrow();
    ClusterImage image;
    Optional<MetadataCopy> forKafka = Optional.empty();
    boolean hasKafkaRun = directories.haveLostIds();
    if (config.cluster().zooKeeper().isEmpty()) {
      TakeoverPlan found = read(volume, directories);
      boolean isSingle = !KafkaTakeover.namesOtherNodes(config.cluster()) && !found.hasOtherNodes();
      hasKafkaRun = directories.areKafkas(volume);
      boolean isOurs =
          !hasKafkaRun
              || KafkaMetadataLog.wasOurs(
                  volume, metadataDir.resolve(DirectorySurvey.METADATA_FOLDER));
      Map<String, Short> levels = found.image().features();
      if (isSingle && (isOurs || release.isPresent())) {
        levels =
            release.isPresent()
                ? levelsOf(release.get())
                : levelsAtTakeover(volume, found, metadataDir);
        forKafka =
            Optional.of(
                new MetadataCopy(
                    KafkaImage.rolledBack(found.image(), owner.nodeId(), levels),
                    Math.max(1, found.log().epoch())));
      } else if (release.isPresent() && release.get().level() < found.metadataVersion()) {
        findings.add(
            Finding.refused(
                "The cluster has metadata.version %s, which Kafka %s can't read. Use a newer Kafka"
                    .formatted(MetadataVersion.nameOf(found.metadataVersion()), release.get())));
      }
      image = found.image();
      findings.addAll(RollbackReview.of(image, levels));
      new ShareGroupTraces(volume, image, logs.foldersOf(CoordinatorTopics.OFFSETS))
          .review(levels)
          .ifPresent(findings::add);
      if (isSingle && (isOurs || directories.haveBarrier(volume))) {
        findings.addAll(logs.compareWith(found.image()));
      }
    } else {
      image = new ZooKeeperCluster(volume, config).image();
      findings.addAll(RollbackReview.of(image, image.features()));
    }
    findings.addAll(logs.review(image, hasKafkaRun));
    return new RollbackPlan(
        owner,
        directories.directories().stream().map(DirectorySummary::path).toList(),
        image,
        logs.unclean(),
        logs.unfinishedMoves(),
        forKafka,
        List.copyOf(findings));
  }

  /** Kafka would create the partitions of a missing directory anew, without their records. */
  private static List<DirectorySummary> ownDirectories(Volume volume, BrokerConfig config)
      throws IOException {
    List<Path> paths = config.storage().logDirs().stream().map(Path::of).toList();
    DirectorySurvey survey =
        DirectorySurvey.read(
            volume,
            config.namesNode() ? config.nodeId() : DirectorySurvey.ANY_NODE,
            paths,
            Optional.of(Path.of(config.storage().metadataLogDir()))
                .filter(_ -> config.cluster().zooKeeper().isEmpty()));
    List<DirectorySummary> own = new ArrayList<>();
    for (Path path : paths) {
      if (survey.verdict(path) != DirectorySurvey.Verdict.OWN) {
        throw new TakeoverRefusedException(
            path
                + " is not a readable log directory of this node. Check that the settings file is the broker's, and its log.dirs and node.id. Check the mounts and the user too");
      }
      own.add(DirectorySummary.read(volume, path));
    }
    if (!survey.missing().isEmpty()) {
      throw new TakeoverRefusedException(
          "The node also has the log directories %s. Add them to log.dirs"
              .formatted(survey.missing().values()));
    }
    return own;
  }

  private static TakeoverPlan read(Volume volume, KafkaDirectories directories) throws IOException {
    directories.requireMetadata(volume);
    Path folder = directories.metadataDir().resolve(DirectorySurvey.METADATA_FOLDER);
    if (!volume.exists(folder)) {
      throw new TakeoverRefusedException(
          folder + " is missing. If a rollback was interrupted, repeat it without --dry-run");
    }
    if (!directories.areKafkas(volume)) {
      Optional<String> corruption = MetadataLogCheck.findCorruption(volume, folder);
      if (corruption.isPresent()) {
        throw MetadataLogCheck.refusal(corruption.get(), folder);
      }
    }
    return TakeoverPlan.make(volume, directories, directories.owner(volume));
  }

  private static Map<String, Short> levelsOf(MetadataVersion release) {
    return KnownFeature.recordsAt(release).stream()
        .collect(Collectors.toMap(FeatureLevelRecord::name, FeatureLevelRecord::featureLevel));
  }

  /** A kept log that was ours shows only that a Kafka has failed to start on it. */
  private static Map<String, Short> levelsAtTakeover(
      Volume volume, TakeoverPlan own, Path metadataDir) throws IOException {
    ClusterImage origin = own.image();
    for (Path kept : KafkaMetadataLog.keptIn(volume, metadataDir).reversed()) {
      if (!KafkaMetadataLog.wasOurs(volume, kept)) {
        origin = KafkaImage.read(KafkaMetadataLog.readFolder(volume, kept), origin.clusterId());
        break;
      }
    }
    if (!MetadataVersion.OLDEST.isReachedBy(origin)) {
      throw new TakeoverRefusedException(
          "This node was taken over from a Kafka before 3.7, for which no metadata can be written. Roll back to a newer Kafka, as with --release-version 3.9");
    }
    Map<String, Short> levels = new TreeMap<>(origin.features());
    levels.keySet().removeIf(it -> KnownFeature.forName(it) == null);
    return levels;
  }

  /** What was found of one weight, as sentences without full stop. */
  public List<String> findings(Finding.Weight weight) {
    return findings.stream().filter(it -> it.weight() == weight).map(Finding::text).toList();
  }
}
