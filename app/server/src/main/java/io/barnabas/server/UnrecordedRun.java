package io.barnabas.server;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.LastRun;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.environment.Volume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.UndecidedRetention;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Infers the {@link LastRun} of data that has no such record, as that of 0.7.0 or of Kafka.
 * Blocking.
 */
record UnrecordedRun(Volume volume, BrokerConfig config) {
  /** An earlier timestamp is in the wrong unit, and says nothing about a record's age. */
  private static final long PLAUSIBLE_MS = Instant.parse("2000-01-01T00:00:00Z").toEpochMilli();

  private static final long MARGIN_MS = TimeUnit.DAYS.toMillis(1);

  /** Adds what the data shows to the little that is known of its last run. */
  LastRun complete(LastRun known) {
    Path metadataDir = Path.of(config.storage().metadataLogDir());
    try {
      if (!config.cluster().isBroker() || !KafkaMetadataLog.isAnyIn(volume, metadataDir)) {
        return known;
      }
      ClusterImage image = MetadataCopy.read(volume, metadataDir, "").image();
      // Only an authorizer accepts ACLs.
      boolean hasAcls =
          image.acls().byId().values().stream().anyMatch(it -> !it.equals(SchemasClaim.ACL));
      // A takeover protects Kafka's topics by itself.
      boolean keptLonger = !KafkaMetadataLog.isIn(volume, metadataDir) && hasOverdueLog(image);
      return new LastRun(
          0,
          hasAcls && known.protections().isEmpty()
              ? Set.of(LastRun.Protection.ACLS)
              : known.protections(),
          keptLonger ? Map.of("log.retention.ms", "-1") : Map.of());
    } catch (IOException | MetadataStoreException | MetadataReplayException _) {
      return known; // The start reports or repairs that.
    }
  }

  /** Whether the last run has kept a segment that the default retention would have deleted. */
  private boolean hasOverdueLog(ClusterImage image) throws IOException {
    for (String name : config.storage().logDirs()) {
      Path logDir = Path.of(name);
      long lastRunMs = Files.isDirectory(logDir) ? lastChangeMs(logDir) : 0;
      for (TopicImage topic : image.topics().all()) {
        if (isUnderDefaultRetention(image, topic.name())
            && hasBatchBefore(logDir, topic, lastRunMs - longestStayMs(image, topic.name()))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isUnderDefaultRetention(ClusterImage image, String topic) {
    return UndecidedRetention.isDefault(config, image, topic)
        && !EffectiveConfig.ofTopic(config, image, topic).isSchedule()
        && MirrorTopic.of(image, topic).isEmpty()
        && RetentionHold.of(image, topic).restoredMs() == 0;
  }

  private long longestStayMs(ClusterImage image, String topic) {
    var settings = EffectiveConfig.ofTopic(config, image, topic);
    return settings.retentionMs() + Math.min(settings.segmentMs(), Long.MAX_VALUE / 2) + MARGIN_MS;
  }

  private long lastChangeMs(Path logDir) throws IOException {
    long latestMs = 0;
    for (Volume.Entry entry : volume.list(logDir)) {
      if (!entry.isFolder()) {
        Path file = logDir.resolve(entry.name());
        latestMs = Math.max(latestMs, Files.getLastModifiedTime(file).toMillis());
      }
    }
    return latestMs;
  }

  private boolean hasBatchBefore(Path logDir, TopicImage topic, long limitMs) throws IOException {
    for (int number = 0; number < topic.partitions().size(); number++) {
      Path folder = logDir.resolve(topic.name() + "-" + number);
      long firstMs = Files.isDirectory(folder) ? firstTimestampMs(folder) : -1;
      if (firstMs > PLAUSIBLE_MS && firstMs < limitMs) {
        return true;
      }
    }
    return false;
  }

  private long firstTimestampMs(Path folder) throws IOException {
    Optional<String> segment =
        volume.list(folder).stream()
            .map(Volume.Entry::name)
            .filter(it -> it.endsWith(".log"))
            .min(String::compareTo);
    if (segment.isEmpty()) {
      return -1;
    }
    try (InputStream in = Files.newInputStream(folder.resolve(segment.get()))) {
      byte[] header = in.readNBytes(RecordBatch.HEADER_BYTES);
      return header.length < RecordBatch.HEADER_BYTES
          ? -1
          : RecordBatch.at(ByteBuffer.wrap(header), 0).maxTimestamp();
    }
  }
}
