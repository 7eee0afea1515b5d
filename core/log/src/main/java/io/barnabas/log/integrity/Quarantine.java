package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the files of a log that is being fetched again or truncated. The new folder name ends
 * in {@code -stray}, so neither this broker nor Kafka loads it as the partition. Blocking.
 */
public record Quarantine(LogIdentity log, Reason reason, long timeMs) implements FileChange {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
  private static final int MAX_TOPIC_CHARS = 200;

  /** Why records are set aside. */
  public enum Reason {
    /** The log is corrupt, and other replicas have its records. */
    CORRUPT,
    /** The log has committed records that the leader lacks. Only the operator deletes it. */
    DIVERGED,
    /** As DIVERGED, but the records are not known to be committed. */
    MAYBE_DIVERGED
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
    return nameOf(log.topicPartition())
        + "."
        + reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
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
    Long bytes =
        volume.exists(log.folder())
            ? SegmentPatch.logFiles(volume, log.folder()).get(baseOffset)
            : null;
    if (bytes != null && fits(bytes, roomBytes)) {
      volume.createDirectoriesDurably(folder());
      copyFrom(volume, baseOffset, 0);
      volume.syncDirectory(folder());
    }
  }

  /**
   * Durably copies a flushed log's batches from an offset on. May use half of the disk reserve, as
   * the truncation frees as much again.
   *
   * @return false if there is too little space; nothing is copied then
   */
  public boolean copyTail(Volume volume, long offset) throws IOException {
    NavigableMap<Long, Long> all = SegmentPatch.logFiles(volume, log.folder());
    long first = Objects.requireNonNullElse(all.floorKey(offset), offset);
    long start = all.containsKey(first) ? positionOf(volume, first, offset) : 0;
    Map<Long, Long> sizes = all.tailMap(first);
    long bytes = sizes.values().stream().mapToLong(it -> it).sum() - start;
    if (!fits(bytes, volume.usableBytes(log.directory()))) {
      return false;
    }
    try {
      volume.createDirectoriesDurably(folder());
      for (long base : sizes.keySet()) {
        copyFrom(volume, base, base == first ? start : 0);
      }
      volume.syncDirectory(folder());
    } catch (IOException e) {
      volume.deleteRecursively(
          folder()); // the log still has the records, and each retry has a new folder
      throw e;
    }
    return true;
  }

  /** The position of the batch that holds the offset, or of the first corrupt one before it. */
  private long positionOf(Volume volume, long baseOffset, long offset) throws IOException {
    try (VolumeFile file = open(volume, baseOffset)) {
      BatchScanner scanner = new BatchScanner(file, 0, file.size());
      long position = 0;
      for (RecordBatch it = scanner.next();
          it != null && it.nextOffset() <= offset;
          it = scanner.next()) {
        position = scanner.end();
      }
      return position;
    }
  }

  private VolumeFile open(Volume volume, long baseOffset) throws IOException {
    return volume.open(new SegmentPaths(log.folder(), baseOffset).log(), Volume.OpenMode.READ);
  }

  private void copyFrom(Volume volume, long baseOffset, long position) throws IOException {
    try (VolumeFile from = open(volume, baseOffset);
        VolumeFile to =
            volume.open(new SegmentPaths(folder(), baseOffset).log(), Volume.OpenMode.TRUNCATE)) {
      FileCopy.copy(from, position, from.size(), to, 0);
      to.sync();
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
