package io.barnabas.broker.takeover;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.PartitionFolder;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.ConfigLayers;
import io.barnabas.metadata.config.TopicConfig;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.UndecidedRetention;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records of a Kafka that may have had a longer retention than the default. That was in
 * its own settings, and a broker without them would delete old records within minutes. Blocking.
 */
record LongerRetention(Volume volume, BrokerConfig config, long nowMs) {
  private static final Logger log = LoggerFactory.getLogger(LongerRetention.class);
  private static final String RETENTION = "retention.ms";
  private static final List<String> BROKER_SETTINGS =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");
  private static final long DEFAULT_MS = Duration.ofDays(7).toMillis();

  /** The image with unlimited retention in place of the default, if any record is older. */
  ClusterImage keptIn(ClusterImage image, List<DirectorySummary> directories) throws IOException {
    // Every file of a KRaft node has this setting, and the shipped one does not.
    if (config.layers().statics().containsKey("process.roles")) {
      return image;
    }
    log.warn(
        "The settings have no process.roles, so they are not Kafka's own server.properties. Kafka's listeners, security and topic defaults apply only if you start with that file");
    if (setsRetention(image)) {
      return image;
    }
    Set<String> topics = new TreeSet<>();
    boolean hasOldRecord = false;
    for (DirectorySummary directory : directories) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        String topic = folder.topicPartition().topic();
        if (folder.kind() == PartitionFolder.Kind.CURRENT && hasDefaultRetention(image, topic)) {
          topics.add(topic);
          hasOldRecord = hasOldRecord || beginsOld(directory.path().resolve(folder.name()));
        }
      }
    }
    if (!hasOldRecord) {
      return image;
    }
    log.warn(
        "Kafka has kept records for over seven days, so the topics without a retention of their own get retention.ms=-1. Set it with kafka-configs.sh before the disk fills: {}",
        String.join(", ", topics));
    ImageDelta delta = new ImageDelta(image);
    topics.forEach(it -> UndecidedRetention.begin(it).forEach(delta::replay));
    return delta.applyUpTo(image.offset());
  }

  /** A retention that is set wins, also where it equals the default. */
  private boolean setsRetention(ClusterImage image) {
    ConfigLayers layers = EffectiveConfig.of(config, image).layers();
    return Stream.of(layers.statics(), layers.dynamicDefault(), layers.dynamicBroker())
        .anyMatch(layer -> BROKER_SETTINGS.stream().anyMatch(layer::containsKey));
  }

  private boolean hasDefaultRetention(ClusterImage image, String topic) {
    if (image.topics().find(topic) == null || CoordinatorTopics.contains(topic)) {
      return false;
    }
    TopicConfig effective = EffectiveConfig.ofTopic(config, image, topic);
    return effective.isDeleted()
        && effective.retentionMs() == DEFAULT_MS
        && !image.configs(ConfigResource.ofTopic(topic)).containsKey(RETENTION);
  }

  /** Compaction leaves empty segments. A batch of unknown age counts as old. */
  private boolean beginsOld(Path folder) throws IOException {
    for (long base : SegmentPatch.logFiles(volume, folder).keySet()) {
      try (VolumeFile file = volume.open(new SegmentPaths(folder, base).log(), OpenMode.READ)) {
        RecordBatch first = new BatchScanner(file, 0, file.size()).next();
        if (first != null) {
          return first.isLegacy() || first.maxTimestamp() < nowMs - DEFAULT_MS;
        }
      }
    }
    return false;
  }
}
