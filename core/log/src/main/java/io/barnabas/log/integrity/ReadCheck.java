package io.barnabas.log.integrity;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogState;
import io.barnabas.log.segment.Segment;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Verifies a range of a segment's file before it is sent. Made on the log's shard, used on any. */
public final class ReadCheck {
  private final Shard owner;
  private final LogIntegrity integrity;
  private final boolean isReplaceable;
  private final SegmentCheck check;

  public ReadCheck(LogState state, Segment segment) {
    this.owner = state.shard();
    this.integrity = state.integrity();
    this.isReplaceable = integrity.isReplaceable();
    this.check =
        SegmentCheck.of(
            state, segment, isReplaceable ? state.epochs().forChecks() : new LeaderEpochs());
  }

  /**
   * Completes with the slice, or with its part before the first corrupt batch. Where there is none,
   * it closes the file and fails with {@link LogException}.
   */
  public CompletionStage<FileSlice> verify(Lane lane, FileSlice slice) {
    long start = slice.position();
    return lane.submit(
            _ ->
                check.run(
                    slice.file(), start, start + slice.sizeBytes(), check.paths().baseOffset()))
        .handle(
            (result, failure) ->
                result == null
                    ? intactPart(slice, 0, failure)
                    : intactPart(slice, result.position() - start, result.corruption()));
  }

  private FileSlice intactPart(FileSlice slice, long intactBytes, @Nullable Throwable failure) {
    if (failure == null) {
      return slice;
    }
    owner.execute(() -> integrity.report(failure));
    if (intactBytes == 0) {
      Segment.close(slice.file());
      throw LogIntegrity.refusal(failure, isReplaceable);
    }
    return new FileSlice(
        slice.file(), slice.position(), (int) Math.min(intactBytes, slice.sizeBytes()));
  }
}
