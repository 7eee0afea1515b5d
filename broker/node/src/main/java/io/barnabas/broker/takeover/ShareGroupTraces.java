package io.barnabas.broker.takeover;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.SegmentPatch;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Kafka 4.0 fails on the records that share groups leave in {@code __consumer_offsets}, and then
 * serves no group of that partition. Kafka 3 skips them. Blocking.
 *
 * @param offsetLogs this node's folders of that topic
 */
record ShareGroupTraces(Volume volume, ClusterImage image, List<Path> offsetLogs) {
  private static final short FIRST_TYPE = ShareGroupMemberMetadataKey.API_KEY;
  private static final short LAST_TYPE = ShareGroupStatePartitionMetadataKey.API_KEY;
  private static final int MAX_BATCH_BYTES = 256 << 20;

  /**
   * @param levels the feature levels with which Kafka will run
   */
  Optional<Finding> review(Map<String, Short> levels) throws IOException {
    short level = levels.getOrDefault(KnownFeature.METADATA_VERSION.featureName(), (short) 0);
    if (level >= MetadataVersion.V4_1_IV0.level() || !exist()) {
      return Optional.empty();
    }
    String cause = "Kafka 4.0 can't load the consumer groups, because share groups were used. ";
    // With the levels that it has already, the node may be in a cluster, which can't change them
    // here.
    return Optional.of(
        level >= MetadataVersion.V4_0_IV0.level() && !levels.equals(image.features())
            ? Finding.refused(cause + "Pass --release-version 4.1, and start Kafka 4.1 or later")
            : Finding.kept(cause + "Skip that release, also in a later upgrade"));
  }

  /** The topic shows records that are still in the journal. A group without partitions has none. */
  private boolean exist() throws IOException {
    if (image.topics().find(CoordinatorTopics.SHARE_STATE) != null) {
      return true;
    }
    for (Path folder : offsetLogs) {
      for (long base : SegmentPatch.logFiles(volume, folder).keySet()) {
        if (areIn(new SegmentPaths(folder, base).log())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean areIn(Path segment) throws IOException {
    try (VolumeFile file = volume.open(segment, Volume.OpenMode.READ)) {
      BatchScanner scanner = BatchScanner.streaming(file, 0, file.size());
      while (scanner.next() != null) {
        RecordBatch batch = scanner.whole();
        if (!batch.isLegacy() && batch.isCrcValid()) {
          for (var record : batch.records(MAX_BATCH_BYTES)) {
            ByteBuffer key = record.key();
            short type =
                key == null || key.remaining() < Short.BYTES ? -1 : key.getShort(key.position());
            if (type >= FIRST_TYPE && type <= LAST_TYPE) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }
}
