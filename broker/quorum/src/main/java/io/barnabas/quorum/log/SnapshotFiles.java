package io.barnabas.quorum.log;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.metadata.store.MetadataLogCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The snapshots of the log, each a file that is there whole or not at all. Blocking. */
final class SnapshotFiles {
  private static final Logger log = LoggerFactory.getLogger(SnapshotFiles.class);
  private static final String UNFINISHED = ".part";

  private final Volume volume;
  private final Path folder;
  private final TreeSet<OffsetAndEpoch> ids = new TreeSet<>();
  private final List<VolumeFile> unfinished = new ArrayList<>();

  private SnapshotFiles(Volume volume, Path folder) {
    this.volume = volume;
    this.folder = folder;
  }

  /** Finds them, and deletes what was never finished. */
  static SnapshotFiles open(Volume volume, Path folder) throws IOException {
    SnapshotFiles opened = new SnapshotFiles(volume, folder);
    for (Volume.Entry entry : volume.list(folder)) {
      if (entry.name().endsWith(UNFINISHED)) {
        volume.delete(folder.resolve(entry.name()));
      } else if (entry.name().endsWith(Snapshots.SUFFIX)) {
        Snapshots.parse(folder.resolve(entry.name()))
            .ifPresent(it -> opened.ids.add(it.snapshotId()));
      }
    }
    return opened;
  }

  private Path path(OffsetAndEpoch id) {
    return Snapshots.snapshotPath(folder, id);
  }

  Optional<OffsetAndEpoch> earliest() {
    return ids.isEmpty() ? Optional.empty() : Optional.of(ids.first());
  }

  Optional<OffsetAndEpoch> latest() {
    return ids.isEmpty() ? Optional.empty() : Optional.of(ids.last());
  }

  /** The first that ends at an offset or behind it. */
  Optional<OffsetAndEpoch> firstFrom(long offset) {
    return Optional.ofNullable(ids.ceiling(new OffsetAndEpoch(offset, 0)));
  }

  boolean has(OffsetAndEpoch id) {
    return ids.contains(id);
  }

  void deleteBefore(OffsetAndEpoch id) throws IOException {
    while (!ids.isEmpty() && ids.first().compareTo(id) < 0) {
      volume.delete(path(ids.removeFirst()));
    }
  }

  Optional<RawSnapshotReader> read(OffsetAndEpoch id) throws IOException {
    if (!ids.contains(id)) {
      return Optional.empty();
    }
    ByteBuffer content = volume.readFully(path(id));
    if (!MetadataLogCheck.isWholeSnapshot(content)) {
      throw new IOException(path(id) + " is corrupt");
    }
    return Optional.of(new Reader(id, content));
  }

  /**
   * Begins one.
   *
   * @param onFrozen told when it is durable
   */
  RawSnapshotWriter write(OffsetAndEpoch id, Consumer<OffsetAndEpoch> onFrozen) throws IOException {
    Path part = path(id).resolveSibling(path(id).getFileName() + UNFINISHED);
    VolumeFile file = volume.open(part, OpenMode.TRUNCATE);
    unfinished.add(file);
    return new Writer(id, file, onFrozen);
  }

  /** Closes those that are being written; the next opening deletes them. */
  void abandon() {
    while (!unfinished.isEmpty()) {
      try {
        unfinished.removeLast().close();
      } catch (IOException e) {
        log.debug("An unfinished snapshot does not close: {}", e.toString());
      }
    }
  }

  private final class Writer implements RawSnapshotWriter {
    private final OffsetAndEpoch id;
    private final VolumeFile file;
    private final Consumer<OffsetAndEpoch> onFrozen;
    private long sizeBytes;
    private boolean frozen;

    Writer(OffsetAndEpoch id, VolumeFile file, Consumer<OffsetAndEpoch> onFrozen) {
      this.id = id;
      this.file = file;
      this.onFrozen = onFrozen;
    }

    @Override
    public OffsetAndEpoch snapshotId() {
      return id;
    }

    @Override
    public long sizeInBytes() {
      return sizeBytes;
    }

    @Override
    public void append(MemoryRecords records) {
      append(records.buffer());
    }

    @Override
    public void append(UnalignedMemoryRecords records) {
      append(records.buffer());
    }

    private void append(ByteBuffer bytes) {
      int added = bytes.remaining();
      unchecked(() -> file.write(sizeBytes, bytes.duplicate()));
      sizeBytes += added;
    }

    @Override
    public boolean isFrozen() {
      return frozen;
    }

    @Override
    public void freeze() {
      unchecked(
          () -> {
            file.sync();
            volume.move(file.path(), path(id));
            volume.syncDirectory(folder);
          });
      frozen = true;
      ids.add(id);
      onFrozen.accept(id);
    }

    @Override
    public void close() {
      unfinished.remove(file);
      unchecked(file::close);
      if (!frozen) {
        unchecked(() -> volume.delete(file.path()));
      }
    }
  }

  private interface Step {
    void run() throws IOException;
  }

  /** The library has no checked failures; its caller sorts them out. */
  private static void unchecked(Step step) {
    try {
      step.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private record Reader(OffsetAndEpoch snapshotId, ByteBuffer bytes) implements RawSnapshotReader {
    @Override
    public long sizeInBytes() {
      return bytes.limit();
    }

    @Override
    public UnalignedRecords slice(long position, int size) {
      int from = Math.toIntExact(position);
      return new UnalignedMemoryRecords(bytes.slice(from, Math.min(size, bytes.limit() - from)));
    }

    @Override
    public Records records() {
      return MemoryRecords.readableRecords(bytes.duplicate());
    }
  }
}
