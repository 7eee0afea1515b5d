package io.barnabas.log.write;

import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One thing that a log's {@link WriteQueue} does after the one before it is done. */
public sealed interface WriteStep {

  /** Appends to one segment that go to its file in a single write. */
  final class Group implements WriteStep {
    /** So that one log does not hold up the others, and memory is not asked for much at once. */
    private static final int FULL_BYTES = 4 << 20;

    private final Segment segment;
    private final long position;
    private final List<ByteBuffer> batches = new ArrayList<>(2);
    private final List<PendingAppend> appends = new ArrayList<>(2);
    private long endPosition;
    private final long baseOffset;
    private long endOffset;
    private @Nullable Supplier<CompletionStage<Void>> sideWork;
    private @Nullable CompletionStage<Void> sideWrites;

    /**
     * @param baseOffset the log end offset before it; compaction may have left a gap after that
     */
    Group(Segment segment, long position, long baseOffset) {
      this.baseOffset = baseOffset;
      this.segment = segment;
      this.position = position;
      this.endPosition = position;
    }

    void add(ByteBuffer bytes, PendingAppend append) {
      batches.add(bytes);
      appends.add(append);
      endPosition += bytes.remaining();

      endOffset = append.result().lastOffset() + 1;
    }

    /** Adds an append whose bytes are in the group already, or in one before it. */
    void addDuplicate(PendingAppend append) {
      appends.add(append);
    }

    /** Replaces the writes to other files that run beside the group's own. */
    void writeBeside(Supplier<CompletionStage<Void>> work) {
      sideWork = work;
    }

    boolean hasSideWrites() {
      return sideWork != null;
    }

    void beginSideWrites() {
      if (sideWork != null) {
        sideWrites = sideWork.get();
      }
    }

    /** The group counts as written only when these are durable too. */
    CompletionStage<Void> sideWrites() {
      return sideWrites == null ? Stages.done() : sideWrites;
    }

    /** Whether what comes next goes into a group of its own. */
    boolean isFull() {
      return sizeBytes() >= FULL_BYTES;
    }

    long sizeBytes() {
      return endPosition - position;
    }

    Segment segment() {
      return segment;
    }

    long position() {
      return position;
    }

    List<ByteBuffer> batches() {
      return batches;
    }

    List<PendingAppend> appends() {
      return appends;
    }

    long endPosition() {
      return endPosition;
    }

    long baseOffset() {
      return baseOffset;
    }

    public long endOffset() {
      return endOffset;
    }
  }

  /**
   * Another change to the log's files, in its turn.
   *
   * @param work asked for on the shard when the turn has come
   * @param whenDone run on the shard after the work
   */
  record Change(Supplier<FileChange> work, Runnable whenDone) implements WriteStep {}
}
