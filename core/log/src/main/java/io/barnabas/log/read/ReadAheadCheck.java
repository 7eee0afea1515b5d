package io.barnabas.log.read;

import io.barnabas.environment.Disk;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogState;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.segment.Segment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies a reader's next fetch while this one is sent, one range of a log at a time. It
 * reports nothing: what is wrong there shows when it is fetched. To be used on the log's shard.
 */
final class ReadAheadCheck {
  /** Who reads less is not catching up. */
  private static final int MIN_BYTES = 128 << 10;

  private static final int MAX_BYTES = 8 << 20;

  private final LogState state;
  private @Nullable Segment segment;
  private @Nullable CompletionStage<?> running;

  ReadAheadCheck(LogState state) {
    this.state = state;
  }

  /** What is under way in a segment; it never fails. */
  @Nullable CompletionStage<?> of(Segment read) {
    return read == segment ? running : null;
  }

  /** A verified range is being sent. */
  void follow(Segment read, long position, int sizeBytes) {
    VolumeFile file = read.file();
    if (running != null || file == null || sizeBytes < MIN_BYTES) {
      return;
    }
    long sentEnd = position + sizeBytes;
    long from = file.cache().verifiedEnd(position);
    int stepBytes = Math.min(sizeBytes, MAX_BYTES);
    if (from < sentEnd || from >= sentEnd + 2L * stepBytes || from + MIN_BYTES > read.fileBytes()) {
      return;
    }
    var next =
        new FileSlice(file.retain(), from, (int) Math.min(stepBytes, read.fileBytes() - from));
    ReadCheck check = new ReadCheck(state, read);
    CompletableFuture<Void> done = new CompletableFuture<>();
    segment = read;
    running = done;
    Stages.whenDone(
        laneFor(next).submit(volume -> check.run(volume, next)),
        (_, _) -> {
          Segment.close(file);
          segment = null;
          running = null;
          done.complete(null);
        });
  }

  private Lane laneFor(FileSlice slice) {
    Disk disk = state.shard().disk().of(state.identity().directory());
    int key = state.identity().topicPartition().partition();
    return slice.file().isInMemory(slice.position(), slice.sizeBytes())
        ? disk.lane(key)
        : disk.coldLane(key);
  }
}
