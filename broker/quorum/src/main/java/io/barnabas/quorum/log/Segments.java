package io.barnabas.quorum.log;

import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.MetadataLogCheck;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that hold the batches of the log, each named after its first offset. Blocking. */
final class Segments {
  private static final Logger log = LoggerFactory.getLogger(Segments.class);
  private static final String SUFFIX = ".log";
  private static final int OFFSET_DIGITS = 20;
  private static final int PIECE_BYTES = 1 << 20;

  private final Volume volume;
  private final Path folder;
  private final TreeMap<Long, Segment> segments = new TreeMap<>();
  private final long snapshotOffset;
  private boolean isDirty;

  /** Where a batch is. */
  record Place(long segment, long position, int sizeBytes) {}

  private static final class Segment {
    private final VolumeFile file;
    private long sizeBytes;
    private long syncedBytes;

    Segment(VolumeFile file) {
      this.file = file;
    }
  }

  private Segments(Volume volume, Path folder, long snapshotOffset) {
    this.snapshotOffset = snapshotOffset;
    this.volume = volume;
    this.folder = folder;
  }

  /**
   * Opens the files and tells of all batches in them. What a crash has left behind the last whole
   * one is cut off.
   *
   * @param snapshotOffset nothing below it is needed
   * @throws MetadataStoreException if one is damaged that can't be a crash's
   */
  static Segments open(
      Volume volume, Path folder, long snapshotOffset, Consumer<BatchIndex.Entry> batches)
      throws IOException {
    Segments opened = new Segments(volume, folder, snapshotOffset);
    try {
      opened.load(batches);
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.abandon();
      throw e;
    }
  }

  private void load(Consumer<BatchIndex.Entry> batches) throws IOException {
    for (Volume.Entry entry : volume.list(folder)) {
      long baseOffset = baseOffset(entry.name());
      if (baseOffset >= 0) {
        segments.put(
            baseOffset, new Segment(volume.open(folder.resolve(entry.name()), OpenMode.WRITE)));
      }
    }
    for (Map.Entry<Long, Segment> segment : segments.entrySet()) {
      load(segment.getKey(), segment.getValue(), batches);
    }
    if (!segments.isEmpty()) {
      // The last process may have been killed before its sync, and a voter vouches for all it has.
      segments.lastEntry().getValue().file.sync();
      volume.syncDirectory(folder);
    }
  }

  private static long baseOffset(String name) {
    boolean isLog =
        name.length() == OFFSET_DIGITS + SUFFIX.length()
            && name.endsWith(SUFFIX)
            && name.chars().limit(OFFSET_DIGITS).allMatch(c -> c >= '0' && c <= '9');
    return isLog ? Long.parseLong(name.substring(0, OFFSET_DIGITS)) : -1;
  }

  private Path path(long baseOffset) {
    return folder.resolve(String.format(Locale.ROOT, "%020d%s", baseOffset, SUFFIX));
  }

  private void load(long baseOffset, Segment segment, Consumer<BatchIndex.Entry> batches)
      throws IOException {
    long fileBytes = segment.file.size();
    // In pieces: a segment that Kafka has written may be larger than the heap.
    boolean goesOn = true;
    while (goesOn && segment.sizeBytes < fileBytes) {
      goesOn = loadPiece(baseOffset, segment, batches);
    }
    if (segment.sizeBytes < fileBytes) {
      cutDamage(baseOffset, segment, fileBytes - segment.sizeBytes);
    }
  }

  /** Takes the next whole batches into the segment; false where there is none. */
  private static boolean loadPiece(
      long baseOffset, Segment segment, Consumer<BatchIndex.Entry> batches) throws IOException {
    ByteBuffer piece = readNext(segment, PIECE_BYTES);
    if (piece.limit() == PIECE_BYTES && !isBatchAt(piece, 0)) {
      // A batch begins with its offset, and with the size of all that follows these two.
      piece =
          readNext(
              segment,
              Long.BYTES + Integer.BYTES + Integer.toUnsignedLong(piece.getInt(Long.BYTES)));
    }
    int position = 0;
    while (isBatchAt(piece, position)) {
      RecordBatch batch = RecordBatch.at(piece, position);
      Place place = new Place(baseOffset, segment.sizeBytes + position, batch.sizeBytes());
      batches.accept(
          new BatchIndex.Entry(
              batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), place));
      position += batch.sizeBytes();
    }
    segment.sizeBytes += position;
    segment.syncedBytes = segment.sizeBytes;
    return position > 0;
  }

  private static ByteBuffer readNext(Segment segment, long maxBytes) throws IOException {
    ByteBuffer piece =
        ByteBuffer.allocate(
            Math.toIntExact(Math.min(maxBytes, segment.file.size() - segment.sizeBytes)));
    segment.file.read(piece, segment.sizeBytes);
    return piece.flip();
  }

  private static boolean isBatchAt(ByteBuffer content, int position) {
    return MetadataLogCheck.intactBatchAt(content, position) != null;
  }

  private void cutDamage(long baseOffset, Segment segment, long lostBytes) throws IOException {
    Long next = segments.higherKey(baseOffset);
    if (next != null && next > snapshotOffset) {
      throw new MetadataStoreException(
          "The metadata log %s is corrupt at byte %d"
              .formatted(path(baseOffset), segment.sizeBytes));
    }
    log.warn(
        "The metadata log {} ends with {} bytes that a crash has left; truncating them",
        path(baseOffset),
        lostBytes);
    segment.file.truncate(segment.sizeBytes);
    segment.file.sync();
  }

  /** Writes behind what there is; it is durable after {@link #sync}. */
  Place append(long offset, ByteBuffer batches) throws IOException {
    if (segments.isEmpty()) {
      begin(offset);
    }
    Map.Entry<Long, Segment> last = segments.lastEntry();
    Segment segment = last.getValue();
    Place place = new Place(last.getKey(), segment.sizeBytes, batches.remaining());
    isDirty = true;
    new ReserveFile(Objects.requireNonNull(folder.getParent()))
        .retryForMetadata(
            volume,
            _ -> {
              segment.file.write(segment.sizeBytes, batches.duplicate());
              return true;
            });
    segment.sizeBytes += place.sizeBytes();
    return place;
  }

  /** The next append goes to a file of its own. */
  void begin(long offset) throws IOException {
    sync();
    if (!segments.containsKey(offset)) {
      segments.put(offset, new Segment(volume.open(path(offset), OpenMode.TRUNCATE)));
      volume.syncDirectory(folder);
    }
  }

  void sync() throws IOException {
    if (isDirty) {
      Segment last = segments.lastEntry().getValue();
      last.file.sync();
      last.syncedBytes = last.sizeBytes;
      isDirty = false;
    }
  }

  /** Reads the first of some batches, and compares them with what was written. */
  ByteBuffer readVerified(List<BatchIndex.Entry> batches, int sizeBytes) throws IOException {
    ByteBuffer bytes = read(batches.getFirst().place(), sizeBytes);
    int position = 0;
    for (int i = 0; position < sizeBytes; i++) {
      BatchIndex.Entry known = batches.get(i);
      RecordBatch batch = MetadataLogCheck.intactBatchAt(bytes, position);
      if (batch == null
          || batch.baseOffset() != known.baseOffset()
          || batch.partitionLeaderEpoch() != known.epoch()) {
        throw new IOException(
            "%s is corrupt at byte %d"
                .formatted(path(known.place().segment()), known.place().position()));
      }
      position += batch.sizeBytes();
    }
    return bytes;
  }

  private ByteBuffer read(Place from, int sizeBytes) throws IOException {
    ByteBuffer target = ByteBuffer.allocate(sizeBytes);
    Segment segment = segments.get(from.segment());
    if (segment == null || segment.file.read(target, from.position()) < sizeBytes) {
      throw new IOException("The metadata log " + path(from.segment()) + " has become shorter");
    }
    return target.flip();
  }

  /** Cuts off a batch and all behind it. */
  void cutTo(Place first) throws IOException {
    while (segments.lastKey() > first.segment()) {
      delete(segments.lastKey());
    }
    Segment segment = segments.lastEntry().getValue();
    segment.file.truncate(first.position());
    segment.sizeBytes = first.position();
    segment.file.sync();
    segment.syncedBytes = segment.sizeBytes;
    volume.syncDirectory(folder);
  }

  /** Deletes the files before one. */
  void deleteBefore(long segment) throws IOException {
    while (segments.size() > 1 && segments.firstKey() < segment) {
      delete(segments.firstKey());
    }
  }

  void deleteAll() throws IOException {
    while (!segments.isEmpty()) {
      delete(segments.firstKey());
    }
    isDirty = false;
    volume.syncDirectory(folder);
  }

  private void delete(long baseOffset) throws IOException {
    Segment segment = segments.remove(baseOffset);
    if (segment != null) {
      segment.file.close();
      volume.delete(path(baseOffset));
    }
  }

  void close() throws IOException {
    sync();
    for (Segment segment : segments.values()) {
      segment.file.close();
    }
    segments.clear();
  }

  /**
   * Closes the files after a failure. What was not synced is cut off: after a failed sync, Linux
   * shows bytes that it will never write.
   */
  void abandon() {
    for (Segment segment : segments.values()) {
      try (VolumeFile file = segment.file) {
        if (segment.syncedBytes < segment.sizeBytes) {
          file.truncate(segment.syncedBytes);
        }
      } catch (IOException e) {
        log.debug("A file of the metadata log does not close: {}", e.toString());
      }
    }
    segments.clear();
  }
}
