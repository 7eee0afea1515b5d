package io.barnabas.log.integrity;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogIntegrity;
import io.barnabas.log.state.LogState;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Verifies a segment range before it is sent. Created on the log's shard; usable on any shard. */
public final class ReadCheck {

  /**
   * With steps of this size, each loads while the previous one is verified. Smaller ones load in
   * turn.
   */
  private static final int MAX_COLD_STEP_BYTES = 512 << 10;

  private final Shard owner;
  private final LogIntegrity integrity;
  private final boolean isRetriable;
  private final SegmentCheck check;
  private @Nullable Runnable onIntact;

  public ReadCheck(LogState state, Segment segment) {
    this.owner = state.shard();
    this.integrity = state.integrity();
    boolean isReplaceable = integrity.isReplaceable();
    this.isRetriable = integrity.awaitsRepair() || segment.awaitsSync();
    this.check =
        SegmentCheck.of(
            state, segment, isReplaceable ? state.epochs().forChecks() : new LeaderEpochs());
  }

  /** Sets a task to run on the log's shard after a slice passes verification. */
  public ReadCheck then(Runnable task) {
    onIntact = task;
    return this;
  }

  /** For housekeeping, whose next range would otherwise be loaded with a consumer's priority. */
  public ReadCheck withoutReadAhead() {
    onIntact = null;
    return this;
  }

  /**
   * Completes with the slice, or with its part before the first corrupt batch. If no part is
   * intact, closes the file and fails with {@link LogException}.
   */
  public CompletionStage<FileSlice> verify(Lane lane, FileSlice slice) {
    return lane.submit(volume -> run(volume, slice))
        .handle(
            outcome(
                (result, failure) ->
                    result == null
                        ? intactPart(slice, 0, failure)
                        : intactPart(
                            slice, result.position() - slice.position(), result.corruption())));
  }

  /**
   * Verifies a slice, and records the intact range in the file's {@link FileCache}. A batch is
   * always verified whole, even if the slice has only part of it. Blocking.
   */
  public SegmentCheck.Result run(Volume volume, FileSlice slice) throws IOException {
    VolumeFile file = slice.file();
    FileCache cache = file.cache();
    long end = slice.position() + slice.sizeBytes();
    if (slice.sizeBytes() < FileCache.MIN_VERIFIED_BYTES) {
      cache.beforeRead(slice.position());
      return check.run(file, slice.position(), end, check.paths().baseOffset());
    }
    LongConsumer verified = cache.verifying(slice.position());
    boolean isCold = !file.isInMemory(slice.position(), slice.sizeBytes());
    // Kernel read-ahead could load 8 MB at once, so uncached data is requested one step ahead.
    int stepBytes =
        isCold
            ? Math.min(MAX_COLD_STEP_BYTES, volume.meter().pieceBytes())
            : FileCache.MAX_READ_BYTES;
    var result = new SegmentCheck.Result(slice.position(), check.paths().baseOffset(), null);
    long advised = isCold ? firstMissing(file, slice.position(), end, stepBytes) : end;
    for (long at = -1;
        result.position() > at && result.position() < end && result.corruption() == null; ) {
      at = result.position();
      if (at > slice.position()) {
        cache.beforeRead(at);
      }
      long stepEnd = Math.min(end, at + stepBytes);
      if (isCold) {
        advised = prefetch(file, Math.max(advised, at & -Volume.BLOCK_BYTES), stepEnd, stepBytes);
      }
      result = check.run(file, at, stepEnd, result.nextOffset());
    }
    verified.accept(result.position());
    return result;
  }

  /** The previous read has often loaded the first step, which must not be counted twice. */
  private static long firstMissing(VolumeFile file, long start, long end, int stepBytes) {
    long at = start & -Volume.BLOCK_BYTES;
    while (at + stepBytes < end && file.isInMemory(at, stepBytes)) {
      at += stepBytes;
    }
    return at;
  }

  /** Loads steps up to a position, and a little more for the batch there. Returns their end. */
  private long prefetch(VolumeFile file, long start, long neededEnd, int stepBytes)
      throws IOException {
    long at = start;
    for (; at < Math.min(check.fileBytes(), neededEnd + stepBytes / 2); at += stepBytes) {
      int sizeBytes = (int) Math.min(stepBytes, check.fileBytes() - at);
      file.cache().willRead(at, sizeBytes);
      if (stepBytes < MAX_COLD_STEP_BYTES) {
        file.peek(at + sizeBytes - 1, 1);
      }
    }
    return at;
  }

  private FileSlice intactPart(FileSlice slice, long intactBytes, @Nullable Throwable failure) {
    if (failure == null) {
      if (onIntact != null && slice.sizeBytes() >= FileCache.MIN_VERIFIED_BYTES) {
        owner.execute(onIntact);
      }
      return slice;
    }
    owner.execute(() -> integrity.report(failure));
    if (intactBytes == 0) {
      Segment.close(slice.file());
      throw LogIntegrity.refusal(failure, isRetriable);
    }
    return new FileSlice(
        slice.file(), slice.position(), (int) Math.min(intactBytes, slice.sizeBytes()));
  }
}
