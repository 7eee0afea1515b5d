package io.barnabas.log.journal;

import java.util.List;

/**
 * Holds what a journal contained of one log.
 *
 * @param appends oldest first; part of them may be in the log's segments already
 * @param isCut whether the log was cut after that: the cut may not have been done, and what lies
 *     beyond it is in the log's files if anywhere
 * @param recoveryPoint the log's when the last of them was asked for; 0 where that is not known or
 *     the log was cut since
 * @param isDamaged whether some may be missing that were durable
 * @param explanation why appends are missing, should some be; for the operator
 * @param coversGaps whether each append surely begins where the log ended. In format 2 it begins at
 *     its first batch, so what compaction has removed looks like a missing append
 * @param flushedOffset of a log without appends: where its segments ended, by its last flush or
 *     truncation; else 0
 */
public record RecoveredLog(
    List<RecoveredAppend> appends,
    boolean isCut,
    long recoveryPoint,
    boolean isDamaged,
    String explanation,
    boolean coversGaps,
    long flushedOffset) {
  public static final RecoveredLog NOTHING =
      new RecoveredLog(List.of(), false, 0, false, "", true, 0);

  /** The offset of the sync mark that the appends begin with; else 0. */
  public static long syncedOffset(List<RecoveredAppend> appends) {
    return !appends.isEmpty() && appends.getFirst().span().isSyncMark()
        ? appends.getFirst().span().baseOffset()
        : 0;
  }

  /** Where the log ended by the last of the appends, or without any its flushed offset. */
  public long endOffset() {
    return appends.isEmpty() ? flushedOffset : appends.getLast().span().nextOffset();
  }
}
