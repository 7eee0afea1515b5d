package io.barnabas.log.journal;

import io.barnabas.environment.CommitWork;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for segments, on a device that is short of bytes. A <em>round</em> writes the
 * waiting appends of some files, lets the device work on many files at once, and then syncs each.
 * The first sync commits the file system's own journal for all of them. A failure affects only the
 * appends to its file.
 */
public final class SegmentRounds
    implements CommitWork<SegmentRounds.Append, Optional<IOException>> {
  /** So many pieces may be at the device at once. Commits queue behind them. */
  private static final int WINDOW_PIECES = 4;

  /** Each file holds a descriptor until its sync. */
  private static final int MAX_OPEN_FILES = 64;

  /** With fewer files, the commit of the file system's journal costs too much for each. */
  private static final int MIN_FILES = 12;

  /** A round serves this part of the waiting files. */
  private static final int PARTS = 4;

  private final DiskScheduler scheduler;

  private final ArrayDeque<Started> started = new ArrayDeque<>();
  private long startedBytes;

  /**
   * Batches for the end of a segment. A file's appends must be submitted in order.
   *
   * @param batches only read
   * @param before starts the write-back of the file's earlier bytes
   */
  public record Append(Path file, long position, List<ByteBuffer> batches, DiskWork<?> before) {
    long sizeBytes() {
      long sum = 0;
      for (ByteBuffer batch : batches) {
        sum += batch.remaining();
      }
      return sum;
    }
  }

  private record Started(FileWrite write, VolumeFile file, long position, long sizeBytes) {}

  private interface Step {
    void run() throws IOException;
  }

  /** One round's appends to one file. */
  private static final class FileWrite {
    final Append first;
    final List<ByteBuffer> batches = new ArrayList<>();
    long sizeBytes;
    @Nullable VolumeFile file;
    @Nullable IOException failure;

    FileWrite(Append first) {
      this.first = first;
    }

    void writeTo(VolumeFile target) throws IOException {
      target.writeVerified(
          first.position(), batches.stream().map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new));
    }

    void close() throws IOException {
      if (file != null) {
        file.close();
      }
    }

    void attempt(Step step) {
      try {
        step.run();
      } catch (IOException e) {
        failure = failure == null ? e : failure;
      }
    }
  }

  SegmentRounds(DiskScheduler scheduler) {
    this.scheduler = scheduler;
  }

  @Override
  public List<Optional<IOException>> commit(Volume volume, List<Append> appends)
      throws IOException {
    Map<Path, FileWrite> byFile = new LinkedHashMap<>();
    List<FileWrite> byAppend = new ArrayList<>(appends.size());
    for (Append append : appends) {
      FileWrite write = byFile.computeIfAbsent(append.file(), _ -> new FileWrite(append));
      write.batches.addAll(append.batches());
      write.sizeBytes += append.sizeBytes();
      byAppend.add(write);
    }
    scheduler.runAtOnce(
        volume,
        DiskUse.APPEND,
        it -> {
          writeAndSync(it, List.copyOf(byFile.values()));
          return true;
        });
    return byAppend.stream().map(it -> Optional.ofNullable(it.failure)).toList();
  }

  /**
   * Chooses the files that have waited longest. The others keep growing, so each file's write takes
   * nearly all that its producers have in flight. A round of all files would take half.
   */
  @Override
  public Predicate<Append> choose(Iterable<Append> waiting) {
    Set<Path> files = new LinkedHashSet<>();
    waiting.forEach(append -> files.add(append.file()));
    int count = Math.clamp(files.size() / PARTS, MIN_FILES, MAX_OPEN_FILES);
    Set<Path> chosen = files.stream().limit(count).collect(Collectors.toSet());
    return append -> chosen.contains(append.file());
  }

  private void writeAndSync(Volume volume, List<FileWrite> writes) {
    try {
      writes.forEach(write -> write.attempt(() -> start(volume, write)));
      while (!started.isEmpty()) {
        awaitOldest();
      }
      writes.forEach(write -> write.attempt(() -> sync(volume, write)));
    } finally {
      started.clear();
      startedBytes = 0;

      writes.forEach(write -> write.attempt(write::close));
    }
  }

  private void start(Volume volume, FileWrite write) throws IOException {
    scheduler.metered(DiskUse.WRITE_BACK, write.first.before()).run(volume);
    VolumeFile file = volume.open(write.first.file(), OpenMode.WRITE);
    write.file = file;
    write.writeTo(file);
    long pieceBytes = volume.meter().pieceBytes();
    long end = write.first.position() + write.sizeBytes;
    for (long at = write.first.position(); at < end; ) {
      while (startedBytes >= WINDOW_PIECES * pieceBytes) {
        awaitOldest();
      }
      long sizeBytes = Math.min(end, (at & -Volume.BLOCK_BYTES) + pieceBytes) - at;
      file.cache().startWriteBack(at, sizeBytes);
      started.add(new Started(write, file, at, sizeBytes));
      startedBytes += sizeBytes;

      at += sizeBytes;
    }
  }

  private void awaitOldest() {
    Started oldest = started.removeFirst();

    oldest
        .write()
        .attempt(() -> oldest.file().cache().awaitWriteBack(oldest.position(), oldest.sizeBytes()));
    startedBytes -= oldest.sizeBytes();
  }

  private static void sync(Volume volume, FileWrite write) throws IOException {
    VolumeFile file = write.file;
    if (file == null || write.failure != null) {
      return;
    }
    file.sync();
    if (!file.hasStayedOpen()) {
      // A write-back error may have been lost when the descriptor was closed.
      try (VolumeFile again = volume.open(write.first.file(), OpenMode.WRITE)) {
        write.writeTo(again);
        again.sync();
      }
    }
  }
}
