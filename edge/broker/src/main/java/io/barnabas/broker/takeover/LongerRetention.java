package io.barnabas.broker.takeover;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.directory.DirectorySummary;
import io.barnabas.log.directory.PartitionFolder;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.IndexFile;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.TopicConfig;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds topics that Kafka has evidently kept for longer than the default. Its retention was in its
 * own settings, and a broker without them would delete those records within minutes. Blocking.
 */
record LongerRetention(Volume volume, BrokerConfig config, long nowMs) {
  private static final Logger log = LoggerFactory.getLogger(LongerRetention.class);
  private static final String RETENTION = "retention.ms";
  private static final long DEFAULT_MS = Duration.ofDays(7).toMillis();

  /** The image with unlimited retention for those topics. */
  ClusterImage keptIn(ClusterImage image, List<DirectorySummary> directories) throws IOException {
    // Every file of a KRaft node has this setting, and the shipped one does not.
    if (config.layers().statics().containsKey("process.roles")) {
      return image;
    }
    log.warn(
        "These are not Kafka's settings, so its listeners, security and topic defaults do not apply. To keep them, start with its server.properties");
    Set<String> topics = new TreeSet<>();
    for (DirectorySummary directory : directories) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        String topic = folder.topicPartition().topic();
        if (folder.kind() == PartitionFolder.Kind.CURRENT
            && hasDefaultRetention(image, topic)
            && hasExpiredSegment(directory.path().resolve(folder.name()))) {
          topics.add(topic);
        }
      }
    }
    ImageDelta delta = new ImageDelta(image);
    for (String topic : topics) {
      log.warn(
          "Topic {} gets retention.ms=-1: Kafka has kept its records for over seven days. Set its retention with kafka-configs.sh",
          topic);
      delta.replay(ConfigResource.ofTopic(topic).record(RETENTION, "-1"));
    }
    return delta.applyUpTo(image.offset());
  }

  private boolean hasDefaultRetention(ClusterImage image, String topic) {
    if (image.topics().find(topic) == null || topic.startsWith("__")) {
      return false;
    }
    TopicConfig effective = EffectiveConfig.ofTopic(config, image, topic);
    return effective.isDeleted()
        && effective.retentionMs() == DEFAULT_MS
        && !image.configs(ConfigResource.ofTopic(topic)).containsKey(RETENTION);
  }

  /** Kafka's time index ends with the segment's largest timestamp, except after a crash. */
  private boolean hasExpiredSegment(Path folder) throws IOException {
    NavigableMap<Long, Long> segments = SegmentPatch.logFiles(volume, folder);
    if (segments.isEmpty()) {
      return false;
    }
    SegmentPaths first = new SegmentPaths(folder, segments.firstKey());
    long newestMs;
    try (VolumeFile file = volume.open(first.log(), OpenMode.READ)) {
      RecordBatch batch = new BatchScanner(file, 0, file.size()).next();
      newestMs = batch == null || batch.isLegacy() ? -1 : batch.maxTimestamp();
    }
    if (volume.exists(first.timeIndex())) {
      newestMs = Math.max(newestMs, IndexFile.largestTimestamp(volume, first));
    }
    return newestMs >= 0 && newestMs < nowMs - DEFAULT_MS;
  }
}
