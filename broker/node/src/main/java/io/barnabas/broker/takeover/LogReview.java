package io.barnabas.broker.takeover;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.takeover.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Compares the partitions' folders with what the metadata says there should be. Blocking. */
final class LogReview {
  private static final String METADATA_TOPIC = "__cluster_metadata";

  private final Volume volume;
  private final ClusterImage image;
  private final Set<TopicPartition> found = new HashSet<>();
  private final Set<String> strays = new TreeSet<>();
  private final Set<String> moving = new TreeSet<>();

  private LogReview(Volume volume, ClusterImage image) {
    this.volume = volume;
    this.image = image;
  }

  static List<Finding> of(Volume volume, ClusterImage image, List<DirectorySummary> directories)
      throws IOException {
    return compare(volume, image, directories).findings();
  }

  static LogReview compare(Volume volume, ClusterImage image, List<DirectorySummary> directories)
      throws IOException {
    LogReview review = new LogReview(volume, image);
    for (DirectorySummary directory : directories) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        review.look(directory.path().resolve(folder.name()), folder);
      }
    }
    return review;
  }

  private void look(Path path, PartitionFolder folder) throws IOException {
    TopicPartition partition = folder.topicPartition();
    switch (folder.kind()) {
      case DELETED, STRAY -> {}
      case FUTURE -> moving.add(partition.toString());
      case CURRENT -> {
        if (partition.topic().equals(METADATA_TOPIC)) {
          return;
        }
        if (isStray(path, partition)) {
          strays.add(partition.toString());
          return;
        }
        found.add(partition);
      }
    }
  }

  private boolean isStray(Path path, TopicPartition partition) throws IOException {
    TopicImage topic = image.topics().find(partition.topic());
    if (topic == null || topic.partition(partition.partition()) == null) {
      return true;
    }
    return new FolderOwner(volume, new LogIdentity(path, partition, topic.id())).isForeign();
  }

  private List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    if (!moving.isEmpty()) {
      findings.add(
          Finding.kept(
              some(moving)
                  + " were being moved between log directories: they stay where they were, and the copies (-future) are not read"));
    }
    if (!strays.isEmpty()) {
      findings.add(
          Finding.kept(
              some(strays)
                  + " are not the cluster's (any more): their folders are renamed (-stray)"));
    }
    Set<String> missing = missing();
    if (!missing.isEmpty()) {
      findings.add(Finding.kept(some(missing) + " have no folder, and begin empty"));
    }
    return findings;
  }

  Set<String> strays() {
    return strays;
  }

  Set<String> missing() {
    Set<String> missing = new TreeSet<>();
    for (TopicImage topic : image.topics().all()) {
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        if (!found.contains(name)) {
          missing.add(name.toString());
        }
      }
    }
    return missing;
  }

  private static String some(Set<String> partitions) {
    String first = partitions.iterator().next();
    return partitions.size() == 1
        ? "The partition " + first
        : "%d partitions (%s, ...)".formatted(partitions.size(), first);
  }
}
