package io.barnabas.log.write;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * {@code log.durability=pagecache}: batches count as written when the operating system has them;
 * they are sure to survive only after a flush.
 */
public final class PagecacheWriter implements LogWriter {
  private final Lane lane;
  private @Nullable VolumeFile file;
  private @Nullable Segment fileSegment;
  private boolean closed;

  public PagecacheWriter(Lane lane) {
    this.lane = lane;
  }

  @Override
  public CompletionStage<Void> write(WriteStep.Group group) {
    return group.sideWrites().thenCompose(_ -> submit(group));
  }

  private CompletionStage<Void> submit(WriteStep.Group group) {
    if (fileSegment != group.segment()) {
      release();
    }
    VolumeFile lent = file;
    SegmentPaths paths = group.segment().paths();
    ByteBuffer[] batches = group.batches().toArray(ByteBuffer[]::new);
    return lane.submit(volume -> write(volume, paths, lent, group.position(), batches))
        .thenAccept(written -> onWritten(group, lent, written));
  }

  private static VolumeFile write(
      Volume volume,
      SegmentPaths paths,
      @Nullable VolumeFile lent,
      long position,
      ByteBuffer[] batches)
      throws IOException {
    if (lent != null) {
      write(lent, position, batches);
      return lent;
    }
    VolumeFile opened = volume.open(paths.log(), OpenMode.WRITE);
    try {

      write(opened, position, batches);
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** Producers wait for each write here, and following a small one costs more than making it. */
  private static void write(VolumeFile file, long position, ByteBuffer[] batches)
      throws IOException {
    long sizeBytes = 0;
    for (ByteBuffer batch : batches) {
      sizeBytes += batch.remaining();
    }
    if (sizeBytes < FileCache.MIN_VERIFIED_BYTES) {
      file.write(position, batches);
    } else {
      file.writeVerified(position, batches);
    }
  }

  private void onWritten(WriteStep.Group group, @Nullable VolumeFile lent, VolumeFile written) {
    if (closed) {
      if (lent == null) {
        Segment.close(written);
      }
      return;
    }
    file = written;
    fileSegment = group.segment();
    group.segment().adopt(written);
    group.segment().noteInFile(group.endPosition());
    group.segment().noteWritten(group.endPosition());
  }

  @Override
  public boolean mayFollow(WriteStep.Group group) {
    return false;
  }

  @Override
  public CompletionStage<Void> settle() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    closed = true;
    release();
  }

  /** Closes the file that is written to. */
  void release() {
    Segment.close(file);
    file = null;
    fileSegment = null;
  }
}
