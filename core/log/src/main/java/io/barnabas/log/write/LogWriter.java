package io.barnabas.log.write;

import java.util.concurrent.CompletionStage;

/**
 * Puts appended batches where they count as written: what {@code log.durability} chooses. A log
 * hands over its writes in order.
 */
public interface LogWriter {
  /**
   * Writes, and notes in the segment what is written; then completes on the log's shard. What is
   * written while another write is under way completes after that.
   */
  CompletionStage<Void> write(WriteStep.Group group);

  /** Whether a write may begin although the one before it is under way. */
  boolean mayFollow(WriteStep.Group group);

  /** How many writes may be under way. More would be smaller, and not done sooner. */
  default int maxUnderWay() {
    return 3;
  }

  /** Completes when all that is written by now is in the segments' files. */
  CompletionStage<Void> settle();

  /**
   * The journal may say that the log is synced up to this offset, even where the write has failed
   * afterwards. So only a truncation that the journal knows of may go below it.
   */
  default long markedOffset() {
    return 0;
  }

  /** Lets go of files; nothing may be under way, or what is may have failed. */
  void close();
}
