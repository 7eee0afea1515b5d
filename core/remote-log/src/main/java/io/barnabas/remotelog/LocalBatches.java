package io.barnabas.remotelog;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Manifest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Verified batches of a local log, from any number of its segments. */
record LocalBatches(ByteBuffer bytes, long endOffset) {
  /** Reads up to {@code toOffset}, stopping early after about {@code maxBytes}. */
  static CompletionStage<LocalBatches> read(
      TieredLog log, long fromOffset, long toOffset, int maxBytes) {
    List<ByteBuffer> parts = new ArrayList<>();
    long[] next = {fromOffset};
    int[] room = {maxBytes};
    Supplier<CompletionStage<Boolean>> step =
        () ->
            readOnce(log, next[0], toOffset, room[0])
                .thenApply(
                    part -> {
                      parts.add(part.bytes);
                      next[0] = part.endOffset;
                      room[0] -= part.bytes.remaining();
                      return next[0] < toOffset && room[0] > 0;
                    });
    return Stages.repeat(log.remote().shard(), step)
        .thenApply(_ -> new LocalBatches(Frame.join(parts), next[0]));
  }

  private static CompletionStage<LocalBatches> readOnce(
      TieredLog log, long from, long to, int maxBytes) {
    if (log.local().writtenOffset() < to) {
      throw new LogException.Unavailable("the log was opened again");
    }
    return log.local()
        .read(from, maxBytes, to, true)
        .thenCompose(log.tier()::load)
        .thenCompose(
            bytes ->
                log.tier()
                    .lane(DiskUse.COMPUTE)
                    .submit(
                        _ -> {
                          List<Manifest.Block> blocks = SegmentUpload.split(bytes, from, to);
                          return new LocalBatches(
                              bytes.slice(
                                  0, blocks.stream().mapToInt(Manifest.Block::sizeBytes).sum()),
                              blocks.isEmpty() ? to : blocks.getLast().endOffset());
                        }));
  }
}
