package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.folder.DataLossMarker;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the files of a log directory at a clean shutdown. In a copy of the directory, unlisted
 * files are stale.
 *
 * <p>Each line is a folder's name and its items, separated by slashes. An item is a file's name, or
 * one of these: {@code 120=4711} for the segment at offset 120 with 4,711 bytes, its indexes and
 * its snapshot; {@code 120=4711t} if it has a transaction index too; {@code 135} for a snapshot;
 * {@code r} for the remote log's checkpoint. The first line describes the log directory itself.
 */
public final class Inventory {
  private static final Logger LOG = LoggerFactory.getLogger(Inventory.class);
  static final String FILE_NAME = "inventory";
  private static final String REMOTE = "r";
  private static final Pattern OFFSET_ITEM = Pattern.compile("(\\d{1,19})(?:=(\\d{1,18})(t?))?");
  private static final long ANY_SIZE = -1;

  private Inventory() {}

  /**
   * One partition's folder.
   *
   * @param items the encoded items, or null if the folder must be listed to find them
   */
  public record Folder(Path path, @Nullable String items) {
    /** Describes an intact, cleanly closed log without touching the disk. */
    public static Folder of(PartitionLog log, boolean mayHaveRemoteCheckpoint) {
      StringBuilder items = new StringBuilder();
      for (Segment segment : log.segments().all()) {
        items.append('/').append(segment.baseOffset()).append('=').append(segment.sizeBytes());
        items.append(segment.aborted().size() > 0 ? "t" : "");
      }
      items.append('/').append(log.logEndOffset());
      items.append(mayHaveRemoteCheckpoint ? "/" + REMOTE : "");
      return new Folder(log.identity().folder(), items.toString());
    }

    boolean mayHaveRemoteCheckpoint() {
      return items == null || items.endsWith("/" + REMOTE);
    }
  }

  /** Encodes the folders, plus the metadata log's folder if it is in this directory. Blocking. */
  static ByteBuffer encode(Volume volume, Path directory, List<Folder> folders) throws IOException {
    StringBuilder text = new StringBuilder(".");
    for (Path file : optionalFiles(directory)) {
      text.append(volume.exists(file) ? "/" + file.getFileName() : "");
    }
    List<Folder> all = new ArrayList<>(folders);
    all.add(new Folder(directory.resolve(DirectorySurvey.METADATA_FOLDER), null));
    for (Folder folder : all) {
      String items = folder.items();
      if (items != null || volume.exists(folder.path())) {
        text.append('\n').append(folder.path().getFileName());
        text.append(items != null ? items : listed(volume, folder.path()));
      }
    }
    return ByteBuffer.wrap(text.append('\n').toString().getBytes(UTF_8));
  }

  /** The top-level files that a log directory may or may not have. */
  private static List<Path> optionalFiles(Path directory) {
    List<Path> files = new ArrayList<>(List.of(new DataLossMarker(directory).file()));
    for (CheckpointFile kind : CheckpointFile.values()) {
      files.add(directory.resolve(kind.fileName()));
    }
    return files;
  }

  private static String listed(Volume volume, Path folder) throws IOException {
    StringBuilder items = new StringBuilder();
    for (Volume.Entry entry : volume.list(folder)) {
      OptionalLong base = SegmentPaths.baseOffsetOf(entry.name(), SegmentPaths.LOG);
      items.append('/');
      items.append(
          base.isPresent()
              ? base.getAsLong() + "=" + entry.sizeBytes()
              : entry.name().replace('\n', ' '));
    }
    return items.toString();
  }

  /**
   * Moves aside the files that the inventory does not list. Unlisted folders stay, because the
   * operator may have moved them here. Safe to repeat after a crash. Blocking.
   */
  static void setAsideOthers(Volume volume, Path directory, ByteBuffer inventory)
      throws IOException {
    for (String line : UTF_8.decode(inventory).toString().split("\n", -1)) {
      List<String> parts = Arrays.asList(line.split("/", -1));
      List<String> items = parts.subList(1, parts.size());
      Path folder = directory.resolve(parts.getFirst());
      if (parts.getFirst().equals(".")) {
        for (Path file : optionalFiles(directory)) {
          if (volume.exists(file) && !items.contains(String.valueOf(file.getFileName()))) {
            volume.move(file, file.resolveSibling(file.getFileName() + ".stale"));
          }
        }
      } else if (!line.isEmpty() && volume.exists(folder)) {
        setAsideOthers(volume, folder, sizesOf(folder, items));
      }
    }
    volume.syncDirectory(directory);
  }

  private static Map<Path, Long> sizesOf(Path folder, List<String> items) {
    Map<Path, Long> sizes = new HashMap<>();
    sizes.put(folder.resolve(PartitionMetadata.FILE_NAME), ANY_SIZE);
    sizes.put(folder.resolve(LeaderEpochs.FILE_NAME), ANY_SIZE);
    sizes.put(folder.resolve(LateArrivals.FILE_NAME), ANY_SIZE);
    sizes.put(folder.resolve(LocalTier.COMPLETE_FLAG), ANY_SIZE);
    for (String item : items) {
      Matcher parts = OFFSET_ITEM.matcher(item);
      if (!parts.matches()) {
        sizes.put(folder.resolve(item.equals(REMOTE) ? LocalTier.CHECKPOINT_FILE : item), ANY_SIZE);
        continue;
      }
      SegmentPaths paths = new SegmentPaths(folder, Long.parseUnsignedLong(parts.group(1)));
      sizes.put(paths.producerSnapshot(), ANY_SIZE);
      if (parts.group(2) != null) {
        long sizeBytes = Long.parseLong(parts.group(2));
        sizes.put(paths.log(), sizeBytes);
        sizes.putIfAbsent(paths.offsetIndex(), sizeBytes == 0 ? 0 : ANY_SIZE);
        sizes.putIfAbsent(paths.timeIndex(), sizeBytes == 0 ? 0 : ANY_SIZE);
        if (!parts.group(3).isEmpty()) {
          sizes.put(paths.transactionIndex(), ANY_SIZE);
          sizes.put(paths.transactionChecksum(), ANY_SIZE);
          sizes.put(paths.abortMark(), ANY_SIZE);
        }
      }
    }
    return sizes;
  }

  private static void setAsideOthers(Volume volume, Path folder, Map<Path, Long> sizes)
      throws IOException {
    List<String> stale = new ArrayList<>();
    long missing = sizes.values().stream().filter(it -> it > 0).count();
    for (Volume.Entry entry : volume.list(folder)) {
      Long size = sizes.get(folder.resolve(entry.name()));
      if (size != null && (size == ANY_SIZE || size == entry.sizeBytes())) {
        missing -= size > 0 ? 1 : 0;
      } else if (!entry.isFolder()) {
        stale.add(entry.name());
      }
    }

    if (missing > 0) {
      LOG.warn(
          "Not removing stale files from {}: the folder has changed since the shutdown", folder);
    } else if (!stale.isEmpty()) {
      Quarantine.setAsideStale(volume, folder, stale);
    }
  }
}
