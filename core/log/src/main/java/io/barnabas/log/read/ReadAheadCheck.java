package io.barnabas.log.read;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies the range of a reader's next fetch while the current response is sent. Handles
 * one range per log at a time. Corruption is reported only when the range is actually fetched.
 * Confined to the log's shard.
 */
final class ReadAheadCheck {
  /** A reader with smaller fetches is not catching up, and gets no read-ahead. */
  private static final int MIN_BYTES = 128 << 10;

  private static final int MAX_BYTES = 8 << 20;

  private final LogState state;
  private @Nullable Segment segment;
  private @Nullable CompletionStage<?> running;

  ReadAheadCheck(LogState state) {
    this.state = state;
  }

  /** The read-ahead in progress in the segment, or null. The stage never fails. */
  @Nullable CompletionStage<?> of(Segment read) {
    return read == segment ? running : null;
  }

  /** Called when a verified range is being sent, to read ahead of it. */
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
    return state.shard().disk().laneToRead(slice, state.identity().topicPartition().partition());
  }
}
