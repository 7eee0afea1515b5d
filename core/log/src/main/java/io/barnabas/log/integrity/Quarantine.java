package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the folder of a log that is being fetched again. The new folder name ends in {@code
 * -stray}, so neither this broker nor Kafka loads it as the partition. Blocking.
 */
public record Quarantine(LogIdentity log, Reason reason, long timeMs) implements FileChange {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final int MAX_TOPIC_CHARS = 200;

  /** Why a log is replaced. */
  public enum Reason {
    /** The log is corrupt, and other replicas have its records. */
    CORRUPT,
    /** The log has committed records that the leader lacks. Only the operator deletes it. */
    DIVERGED
  }

  public Path folder() {
    return log.folder().resolveSibling(prefix() + timeMs + "-stray");
  }

  /**
   * Durably moves an earlier copy's stale files out of a log's folder. If they are all producer
   * snapshots, they are deleted instead, since snapshots can be rebuilt from the segments.
   */
  public static void setAsideStale(Volume volume, Path folder, List<String> names)
      throws IOException {
    if (names.stream().allMatch(it -> it.endsWith(SegmentPaths.PRODUCER_SNAPSHOT))) {
      for (String name : names) {
        volume.delete(folder.resolve(name));
      }
    } else {
      String own = String.valueOf(folder.getFileName());
      String name = PartitionFolder.parse(own).map(it -> nameOf(it.topicPartition())).orElse(own);
      Path aside = folder.resolveSibling(name + ".stale-stray");
      LOG.warn("Moving {} of {} to {}: they are left from an earlier copy", names, folder, aside);
      volume.createDirectoriesDurably(aside);
      for (String file : names) {
        Path target = aside.resolve(file);
        for (int copy = 1; volume.exists(target); copy++) {
          target = aside.resolve(file + "." + copy);
        }
        volume.move(folder.resolve(file), target);
      }
      volume.syncDirectory(aside);
    }
    volume.syncDirectory(folder);
  }

  private String prefix() {
    return nameOf(log.topicPartition()) + "." + reason.name().toLowerCase(Locale.ROOT);
  }

  private static String nameOf(TopicPartition partition) {
    String topic = partition.topic();
    String name =
        topic.length() > MAX_TOPIC_CHARS
            ? topic.substring(0, MAX_TOPIC_CHARS) + Integer.toHexString(topic.hashCode())
            : topic;
    return name + "-" + partition.partition();
  }

  /** Renames the log's folder, durably; may be repeated after a failure. */
  @Override
  public void make(Volume volume) throws IOException {
    new FolderOwner(volume, log).moveTo(folder());
    volume.syncDirectory(log.directory());
  }

  /**
   * If there is too little space to fetch the log again, deletes the quarantined segments that the
   * leader also has.
   *
   * @param ownFromOffset the first offset whose record the leader lacks
   */
  public void shrink(Volume volume, long ownFromOffset, long roomBytes) throws IOException {
    if (!volume.exists(folder())) {
      return;
    }
    NavigableMap<Long, Long> sizes = SegmentPatch.logFiles(volume, folder());
    if (!fits(sizes.values().stream().mapToLong(it -> it).sum(), roomBytes)) {
      Long kept =
          reason == Reason.CORRUPT ? Long.valueOf(Long.MAX_VALUE) : sizes.floorKey(ownFromOffset);
      for (long base : sizes.headMap(kept == null ? 0 : kept, false).keySet()) {
        LogFolder.deleteSegment(volume, new SegmentPaths(folder(), base));
      }
    }
  }

  /** Quarantined data may use at most half of the remaining space. */
  private static boolean fits(long bytes, long roomBytes) {
    return bytes <= roomBytes / 2;
  }

  /** Keeps a copy of one segment's file, if there is room for it. */
  public void copy(Volume volume, long baseOffset, long roomBytes) throws IOException {
    try (VolumeFile from =
        volume.open(new SegmentPaths(log.folder(), baseOffset).log(), Volume.OpenMode.READ)) {
      if (fits(from.size(), roomBytes)) {
        volume.createDirectoriesDurably(folder());
        try (VolumeFile to =
            volume.open(new SegmentPaths(folder(), baseOffset).log(), Volume.OpenMode.TRUNCATE)) {
          FileCopy.copy(from, 0, from.size(), to, 0);
          to.sync();
        }
        volume.syncDirectory(folder());
      }
    } catch (NoSuchFileException e) {
      // The segment file is missing, so there is nothing to copy.
    }
  }

  /** Deletes the partition's earlier corrupt folders. Call once the replica is complete again. */
  public void deleteEarlier(Volume volume) throws IOException {
    Pattern same = Pattern.compile(Pattern.quote(prefix()) + "\\d+-stray");
    for (Volume.Entry entry : volume.list(log.directory())) {
      Path path = log.directory().resolve(entry.name());
      if (reason == Reason.CORRUPT
          && same.matcher(entry.name()).matches()
          && !path.equals(folder())) {
        new FolderOwner(volume, new LogIdentity(path, log.topicPartition(), log.topicId()))
            .delete();
      }
    }
  }
}
