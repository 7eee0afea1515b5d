package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replaced records of a log whose dirty keys do not fit into one {@link OffsetMap}. It
 * divides the keys of the whole log among temporary files by their hash, so that each file's dirty
 * keys fit. Then it reduces each file to the offsets of its replaced records.
 *
 * <p>The memory for the offset map holds either a block of each file, or the map and two blocks.
 */
final class KeySpill implements CleaningStep, OffsetMapping.Target {
  /** More files would need blocks too small for a disk that is limited by requests. */
  private static final int MAX_FILES = 256;

  private static final int MAX_BLOCK_BYTES = 256 << 10;
  private static final int MIN_BLOCKS = 16;

  /** Leaves room in the map for a file that gets more than its share of the keys. */
  private static final double PLANNED_FILL = 0.75;

  /** A hash and an offset's delta, at least. */
  private static final int KEY_BYTES = 2 * Long.BYTES + 1;

  private final Path folder;
  private final long logBytes;
  private final long logOffsets;
  private final long fromOffset;
  private final KeyHashes keys;
  private final int slots;
  private final double loadFactor;
  private final LongUnaryOperator keptBytes;
  private final List<SpillFile> keyFiles = new ArrayList<>();
  private final List<SpillFile> replacedFiles = new ArrayList<>();
  private @Nullable OffsetMapping mapping;
  private @Nullable OffsetMap map;
  private @Nullable Reduction reduction;
  private int reduced;
  private long latestOffset;
  private long movedBytes;
  private long dividedBytes;
  private long dividedKeys;
  private @Nullable String refusal;

  /**
   * @param mappingInto reads all segments of the plan, the clean ones too
   */
  KeySpill(
      CleaningPlan plan,
      CleanerLimits limits,
      KeyHashes keys,
      Function<OffsetMapping.Target, OffsetMapping> mappingInto) {
    this.folder = plan.segments().getFirst().paths().folder();
    this.logBytes = plan.segments().stream().mapToLong(Segment::writtenBytes).sum();
    this.logOffsets = plan.toOffset() - plan.segments().getFirst().baseOffset();
    this.fromOffset = plan.fromOffset();
    this.latestOffset = plan.toOffset() - 1;
    this.keys = keys;
    this.loadFactor = limits.loadFactor();
    this.keptBytes = limits.keptBytes();
    long memoryBytes = limits.dedupeBufferBytes();
    this.slots = OffsetMap.slotsIn(memoryBytes - 2 * (memoryBytes / MIN_BLOCKS));
    double wanted = (plan.toOffset() - fromOffset) / (slots * loadFactor * PLANNED_FILL);
    long most = Math.clamp(memoryBytes / SpillFile.MIN_BLOCK_BYTES, 1, MAX_FILES);
    long files = Math.clamp((long) Math.ceil(wanted), 1, most);
    int blockBytes = blockBytes(memoryBytes / Math.max(files, MIN_BLOCKS));
    for (int i = 0; i < files; i++) {
      keyFiles.add(file("keys-" + i, blockBytes));
      replacedFiles.add(file("replaced-" + i, blockBytes));
    }
    this.mapping = mappingInto.apply(this);
  }

  /** Whole pages where possible, so that no page is written twice. */
  private static int blockBytes(long availableBytes) {
    int bytes = Math.clamp(availableBytes, SpillFile.MIN_BLOCK_BYTES, MAX_BLOCK_BYTES);
    return bytes < Volume.BLOCK_BYTES ? bytes : bytes & -Volume.BLOCK_BYTES;
  }

  /** After a crash, Barnabas and Kafka both delete files with this suffix. */
  private SpillFile file(String name, int blockBytes) {
    return new SpillFile(
        folder.resolve(name + SwapFiles.DELETED), blockBytes, bytes -> movedBytes += bytes);
  }

  /** Why the keys could not be spilled, if it {@link #isFull}. */
  @Nullable String refusal() {
    return refusal;
  }

  /** The offset below which all replaced records are known, once there are no slices left. */
  long endOffset() {
    return latestOffset + 1;
  }

  /** The result, once there are no slices left and unless there is a refusal. */
  Survivors survivors() {
    return new ReplacedOffsets(replacedFiles, latestOffset);
  }

  /** Deletes the files. Blocking. */
  void discard(Volume volume) throws IOException {
    for (int i = 0; i < keyFiles.size(); i++) {
      keyFiles.get(i).delete(volume);
      replacedFiles.get(i).delete(volume);
    }
  }

  @Override
  public long slice(Volume volume, int aboutBytes) throws IOException {
    if (refusal != null || reduced == keyFiles.size()) {
      map = null;
      mapping = null;
      return -1;
    }
    movedBytes = 0;
    if (mapping == null) {
      reduce(volume, aboutBytes);
    } else if (!hasRoom(volume)) {
      refusal = "the disk has too little free space";
    } else {
      return divide(volume, mapping, aboutBytes);
    }
    return movedBytes;
  }

  /**
   * The files must not make the disk short, nor take more than half of the space above that. Their
   * final size is extrapolated, because each further cleaning would repeat a late refusal.
   */
  private boolean hasRoom(Volume volume) throws IOException {
    long writtenBytes = keyFiles.stream().mapToLong(SpillFile::sizeBytes).sum();
    long expectedKeys = (long) ((double) dividedKeys * logBytes / Math.max(1, dividedBytes));
    long finalBytes = Math.max(writtenBytes, Math.min(expectedKeys, logOffsets) * KEY_BYTES);
    return volume.usableBytes(folder) - keptBytes.applyAsLong(volume.totalBytes(folder))
        > 2 * finalBytes - writtenBytes;
  }

  private long divide(Volume volume, OffsetMapping reading, int aboutBytes) throws IOException {
    long readBytes = reading.slice(volume, aboutBytes);
    if (readBytes == NO_ROOM) {
      return NO_ROOM;
    }
    if (readBytes < 0) {
      mapping = null;
      for (SpillFile file : keyFiles) {
        file.finish(volume);
      }
    }
    dividedBytes += Math.max(0, readBytes);
    return Math.max(0, readBytes) + movedBytes;
  }

  /** The low half of a hash chooses the file, because the high half chooses the map's slot. */
  @Override
  public void put(Volume volume, KeyHashes hashes) throws IOException {
    dividedKeys += hashes.size();
    for (int i = 0; i < hashes.size(); i++) {
      keyFiles
          .get((int) Math.unsignedMultiplyHigh(hashes.low(i), keyFiles.size()))
          .append(volume, hashes.offset(i), hashes.high(i), hashes.low(i));
    }
  }

  /** Malformed messages of the old formats can share an offset, so it identifies no record. */
  @Override
  public void passed(RecordBatch batch) {
    if (batch.isLegacy()) {
      refusal = "the log has messages of format v0 or v1";
    }
  }

  @Override
  public boolean isFull() {
    return refusal != null;
  }

  private void reduce(Volume volume, int aboutBytes) throws IOException {
    if (map == null) {
      map = new OffsetMap(slots, loadFactor, keys);
    }
    if (reduction == null) {
      reduction = new Reduction(keyFiles.get(reduced), replacedFiles.get(reduced), map);
    }
    while (movedBytes < aboutBytes) {
      if (!reduction.step(volume)) {
        reduction = null;
        reduced++;
        return;
      }
    }
  }

  /** Reads a file of keys twice: into the map, and then for the records that the map replaces. */
  private final class Reduction {
    private final SpillFile source;
    private final SpillFile target;
    private final OffsetMap latest;
    private SpillFile.Reader reader;
    private boolean isMapped;

    Reduction(SpillFile source, SpillFile target, OffsetMap latest) {
      this.source = source;
      this.target = target;
      this.latest = latest;
      this.reader = source.new Reader();
      latest.clear();
    }

    /** Handles some entries; false once the file is done. */
    boolean step(Volume volume) throws IOException {
      boolean hasMore = readKeys(volume);
      if (isMapped) {
        appendReplaced(volume);
      } else {
        latest.put(keys);
      }
      keys.clear();
      if (!isMapped && (!hasMore || latest.isFull())) {
        if (latest.isFull()) {
          latestOffset = latest.latestOffset(); // the rest of the log stays dirty
        }
        isMapped = true;
        reader = source.new Reader();
      } else if (!hasMore) {
        target.finish(volume);
        source.delete(volume);
        return false;
      }
      return true;
    }

    /** Clean records are looked up, but need no room in the map. */
    private boolean readKeys(Volume volume) throws IOException {
      for (int i = 0; i < KeyHashes.CAPACITY; i++) {
        if (!reader.next(volume) || reader.offset() > latestOffset) {
          return false;
        }
        long high = reader.readLong();
        long low = reader.readLong();
        if (isMapped || reader.offset() >= fromOffset) {
          keys.add(high, low, reader.offset());
        }
      }
      return true;
    }

    private void appendReplaced(Volume volume) throws IOException {
      latest.prefetch(keys);
      for (int i = 0; i < keys.size(); i++) {
        if (keys.offset(i) < latest.find(keys.high(i), keys.low(i))) {
          target.append(volume, keys.offset(i));
        }
      }
    }
  }
}
