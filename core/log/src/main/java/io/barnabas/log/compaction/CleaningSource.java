package io.barnabas.log.compaction;

import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.integrity.SegmentCheck;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.PageCachePrefetch;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogState;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The sealed segments that a cleaning reads, batch by batch and a slice at a time. Damage ends it:
 * what can't be read must not be taken for what is not there. Blocking.
 */
final class CleaningSource {
  /** A longer batch is checked piece by piece first, as its length may be what is corrupt. */
  private static final int MAX_UNCHECKED_BYTES = 2 << 20;

  private final List<SegmentCheck> parts;
  private final long cleanedOffset;
  private final IntFunction<@Nullable LentFrame> heap;
  private boolean lacksHeap;
  private int current;
  private long position;
  private long nextOffset;

  /** Of the current part; its buffer serves all slices. */
  private @Nullable BatchScanner resumed;

  CleaningSource(
      List<SegmentCheck> parts, long cleanedOffset, IntFunction<@Nullable LentFrame> heap) {
    this.heap = heap;
    this.cleanedOffset = cleanedOffset;
    this.parts = parts;
  }

  /**
   * To be called on the shard.
   *
   * @param cleanedOffset below it, Kafka's compaction may have left gaps between segments
   */
  static CleaningSource of(List<Segment> sealed, LogState state, long cleanedOffset) {
    if (!sealed.stream().allMatch(state.segments()::holds)) {
      throw new CleaningSlices.AbandonedException();
    }
    // Kafka's followers copy gaps without a checkpoint that says so, and a last copy has no better.
    return new CleaningSource(
        sealed.stream()
            .map(segment -> SegmentCheck.of(state, segment, new LeaderEpochs()))
            .toList(),
        state.integrity().isReplaceable() ? cleanedOffset : Long.MAX_VALUE,
        state.shard()::tryAllocate);
  }

  /** Takes the batches of a source. */
  interface Taker {
    /** Takes a batch, whose bytes are valid during the call; false to get no more of them. */
    boolean take(RecordBatch batch) throws IOException;
  }

  /**
   * Hands over the next batches, about so many bytes of them.
   *
   * @return how many bytes were read, or {@link CleaningStep#NO_ROOM}
   * @throws MalformedFileException if a batch is damaged
   */
  long read(Volume volume, long aboutBytes, Taker taker) throws IOException {
    long read = 0;
    lacksHeap = false;
    while (read < aboutBytes && !isAtEnd() && !lacksHeap) {
      read += readPart(volume, parts.get(current), aboutBytes - read, taker);
    }
    return lacksHeap && read == 0 ? CleaningStep.NO_ROOM : read;
  }

  private long readPart(Volume volume, SegmentCheck part, long aboutBytes, Taker taker)
      throws IOException {
    long start = position;
    if (start < part.fileBytes()) {
      try (VolumeFile log = volume.open(part.paths().log(), OpenMode.READ)) {
        read(log, part, start + aboutBytes, taker);
      }
    }
    long read = position - start;
    if (position >= part.fileBytes()) {
      part.requireNoGap(volume, Math.max(nextOffset, part.paths().baseOffset()), cleanedOffset);
      current++;
      position = 0;
      resumed = null;
    }
    return read;
  }

  private void read(VolumeFile log, SegmentCheck part, long end, Taker taker) throws IOException {
    BatchScanner scanner =
        resumed == null ? BatchScanner.streaming(log, position, part.fileBytes()) : resumed;
    scanner.resume(log);
    resumed = scanner;
    PageCachePrefetch pages = new PageCachePrefetch(log, position, part.fileBytes());
    pages.reach(scanner.readEnd());
    while (position < Math.min(end, part.fileBytes())) {
      RecordBatch header = scanner.next();
      pages.reach(scanner.readEnd());
      if (header != null && header.sizeBytes() <= MAX_UNCHECKED_BYTES) {
        header = scanner.whole(); // read once, for the checksum too
      }
      if (header == null || !isInOrder(header, part) || !scanner.hasValidChecksum()) {
        throw new MalformedFileException(
            part.paths().log(), "the batch at position " + position + " is corrupt");
      }
      boolean isLarge = header.sizeBytes() > MAX_UNCHECKED_BYTES;
      LentFrame room = isLarge ? heap.apply(header.sizeBytes()) : null;
      if (isLarge && room == null) {
        lacksHeap = true;
        resumed = null;
        return;
      }
      nextOffset = header.nextOffset();
      if (!(room == null ? taker.take(scanner.whole()) : take(log, room, taker))) {
        current = parts.size();
        return;
      }
      position = scanner.end();
    }
  }

  private boolean take(VolumeFile log, LentFrame room, Taker taker) throws IOException {
    try {
      log.read(room.bytes(), position);
      if (room.bytes().hasRemaining()) {
        throw new MalformedFileException(log.path(), "shorter than it was");
      }
      return taker.take(RecordBatch.at(room.bytes().flip(), 0));
    } finally {
      room.release().run();
    }
  }

  /** The checksum does not cover the base offset. */
  private boolean isInOrder(RecordBatch batch, SegmentCheck part) {
    return batch.baseOffset() >= Math.max(nextOffset, part.paths().baseOffset())
        && batch.lastOffset() < part.endOffset();
  }

  boolean isAtEnd() {
    return current >= parts.size();
  }
}
