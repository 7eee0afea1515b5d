package io.barnabas.broker.takeover;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigLayers;
import io.barnabas.config.TopicConfig;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.EffectiveConfig;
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
 * Protects the records taken over from a Kafka node whose retention may have been longer than the
 * default. That retention was set in Kafka's properties file, and a broker started without the file
 * would delete old records within minutes. The methods block.
 */
record LongerRetention(Volume volume, BrokerConfig config, long nowMs) {
  private static final Logger log = LoggerFactory.getLogger(LongerRetention.class);
  private static final String RETENTION = "retention.ms";
  private static final List<String> BROKER_SETTINGS =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");
  private static final long DEFAULT_MS = Duration.ofDays(7).toMillis();

  /**
   * Returns the image with unlimited retention instead of the default, if any record is older than
   * the default retention.
   */
  ClusterImage keptIn(ClusterImage image, List<DirectorySummary> directories) throws IOException {
    // A KRaft node's properties file always has process.roles, and our default file does not.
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
        "Kafka has kept records for over seven days, so topics without their own retention get retention.ms=-1. Set retention.ms with kafka-configs.sh before the disk fills. Affected topics: {}",
        String.join(", ", topics));
    ImageDelta delta = new ImageDelta(image);
    topics.forEach(it -> UndecidedRetention.begin(it).forEach(delta::replay));
    return delta.applyUpTo(image.offset());
  }

  /** An explicit retention setting is respected, even if it equals the default. */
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

  /**
   * Whether the log's first batch is older than the default retention, or of unknown age. Skips
   * segments that compaction has emptied.
   */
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
