package io.barnabas.log.read;

import io.barnabas.environment.Volume;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.segment.AbortedBlock;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.Segments;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Finds the aborted transactions that may have records in what was read from a segment. To be made
 * in the turn in which the read is done: later the segment may be another.
 */
final class AbortedLookup {
  private final long offset;
  private final int mostBegun;
  private final List<AbortedBlock> blocks;
  private final List<AbortedTransaction> begunBefore = new ArrayList<>();
  private final PriorityQueue<AbortedTransaction> begunWithin =
      new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset).reversed());
  private long endOffset;

  AbortedLookup(Segments segments, Segment segment, ReadRequest request, int sizeBytes) {
    Segment next = segments.after(segment);
    offset = request.offset();
    endOffset =
        Math.min(request.upperBoundOffset(), next == null ? Long.MAX_VALUE : next.baseOffset());
    mostBegun = sizeBytes / RecordBatch.HEADER_BYTES + 1;
    blocks = segments.abortedBlocks(offset, endOffset);
    segments.abortedBetween(offset, endOffset).forEach(this::add);
  }

  boolean needsFiles() {
    return !blocks.isEmpty();
  }

  /** Completes the result from the files. Blocking. */
  List<AbortedTransaction> read(Volume volume) throws IOException {
    for (AbortedBlock block : blocks) {
      if (block.firstOffset() < endOffset) {
        block.read(volume).forEach(this::add);
      }
    }
    return result();
  }

  /** Where there are very many, most begin behind the data: each has a batch of its own. */
  private void add(AbortedTransaction transaction) {
    if (transaction.lastOffset() < offset || transaction.firstOffset() >= endOffset) {
      return;
    }
    (transaction.firstOffset() < offset ? begunBefore : begunWithin).add(transaction);
    if (begunWithin.size() > mostBegun) {
      endOffset = begunWithin.remove().firstOffset();
    }
  }

  /** Ordered by marker. */
  List<AbortedTransaction> result() {
    return Stream.concat(begunBefore.stream(), begunWithin.stream())
        .sorted(Comparator.comparingLong(AbortedTransaction::lastOffset))
        .toList();
  }
}
