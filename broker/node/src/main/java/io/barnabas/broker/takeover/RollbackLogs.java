package io.barnabas.broker.takeover;

import static io.barnabas.metadata.takeover.RollbackReview.some;

import io.barnabas.broker.storage.OfflineRecovery;
import io.barnabas.environment.Volume;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.takeover.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Looks through the partitions' folders for work that only Barnabas can finish. Blocking. */
final class RollbackLogs {

  private final Volume volume;
  private final List<DirectorySummary> directories;
  private final Map<TopicPartition, List<Path>> logs = new LinkedHashMap<>();
  private final Map<Path, TopicPartition> copies = new LinkedHashMap<>();

  RollbackLogs(Volume volume, List<DirectorySummary> directories) {
    this.volume = volume;
    this.directories = directories;
    for (DirectorySummary directory : directories) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        Path path = directory.path().resolve(folder.name());
        if (folder.kind() == PartitionFolder.Kind.FUTURE) {
          copies.put(path, folder.topicPartition());
        } else if (OfflineRecovery.isLog(folder)) {
          logs.computeIfAbsent(folder.topicPartition(), _ -> new ArrayList<>()).add(path);
        }
      }
    }
  }

  /** The directories on which a node of ours has run without a clean shutdown. */
  List<Path> unclean() throws IOException {
    List<Path> unclean = new ArrayList<>();
    for (DirectorySummary it : directories) {
      if (!it.wasCleanShutdown()
          && (hasJournal(it.path()) || new KafkaBarrier(it.path()).exists(volume))) {
        unclean.add(it.path());
      }
    }
    return unclean;
  }

  private boolean hasJournal(Path directory) throws IOException {
    return volume.list(directory).stream().anyMatch(it -> it.name().endsWith(Journal.FILE_SUFFIX));
  }

  List<Path> foldersOf(String topic) {
    return logs.entrySet().stream()
        .filter(it -> it.getKey().topic().equals(topic))
        .flatMap(it -> it.getValue().stream())
        .toList();
  }

  List<Path> unfinishedMoves() {
    return List.copyOf(copies.keySet());
  }

  /**
   * @param hasKafkaRun whether Kafka was started after the last run of ours
   */
  List<Finding> review(ClusterImage image, boolean hasKafkaRun) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (DirectorySummary it : directories) {
      if (hasKafkaRun && hasJournal(it.path()) && !new KafkaBarrier(it.path()).exists(volume)) {
        findings.add(Finding.refused(KafkaTakeover.outdatedJournal(it.path())));
      }
    }
    Set<String> downloading = new TreeSet<>();
    Set<String> unfinished = new TreeSet<>();
    copies.values().stream()
        .filter(it -> !logs.containsKey(it))
        .forEach(it -> unfinished.add(it.toString()));
    for (Map.Entry<TopicPartition, List<Path>> log : logs.entrySet()) {
      String topic = log.getKey().topic();
      List<String> files =
          volume.list(log.getValue().getFirst()).stream().map(Volume.Entry::name).toList();
      if (log.getValue().size() > 1 || files.stream().anyMatch(KafkaBarrier::marksUnfinishedWork)) {
        unfinished.add(log.getKey().toString());
      }
      if (files.contains(LocalTier.CHECKPOINT_FILE)
          && !Tiering.isEnabled(image.configs(ConfigResource.ofTopic(topic)))) {
        downloading.add(topic);
      }
    }
    if (!downloading.isEmpty()) {
      findings.add(
          Finding.refused(
              "Tiering has not ended for the topics %s, so records may be only in the bucket. Start Barnabas, and wait until no partition's folder has a file %s"
                  .formatted(some(downloading), LocalTier.CHECKPOINT_FILE)));
    }
    if (!unfinished.isEmpty()) {
      findings.add(
          Finding.refused(
              "The partitions %s are being repaired or moved. Start Barnabas, and do what `barnabas doctor` says about them"
                  .formatted(some(unfinished))));
    } else if (!copies.isEmpty()) {
      findings.add(
          Finding.leftBehind(
              "The moves of %s between log directories are cancelled"
                  .formatted(
                      some(copies.values().stream().map(TopicPartition::toString).toList()))));
    }
    return findings;
  }

  /**
   * Kafka would set a log aside that its metadata does not know, and start a missing one with no
   * data.
   */
  List<Finding> compareWith(ClusterImage image) throws IOException {
    LogReview review = LogReview.compare(volume, image, directories);
    List<Finding> findings = new ArrayList<>();
    if (!review.strays().isEmpty()) {
      findings.add(
          Finding.refused(
              "The metadata does not know the partitions %s, or not under the topic ids of their folders. Check metadata.log.dir, or start and stop Barnabas once"
                  .formatted(some(review.strays()))));
    }
    if (!review.missing().isEmpty()) {
      findings.add(
          Finding.refused(
              "The partitions %s have no folder. Check log.dirs. After a restore, let Barnabas finish its downloads. Otherwise start and stop it once"
                  .formatted(some(review.missing()))));
    }
    return findings;
  }
}
