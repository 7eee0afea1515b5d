package io.barnabas.log.recovery;

import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.integrity.Corruption;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A log as found on the disk.
 *
 * @param segments ordered by base offset, at least one
 * @param activeIndex the indexes of the last of them
 * @param firstTimestampMs largest timestamp of the active segment's first batch, -1 if there is
 *     none
 * @param damage what is wrong with the files though the log could be loaded; else null
 */
public record LoadedLog(
    List<Segment> segments,
    SegmentIndex activeIndex,
    long firstTimestampMs,
    long logStartOffset,
    long logEndOffset,
    LeaderEpochs epochs,
    ProducerStates producers,
    @Nullable Corruption damage) {
  /**
   * @deprecated a {@link Corruption} has a type
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public LoadedLog(
      List<Segment> segments,
      SegmentIndex activeIndex,
      long firstTimestampMs,
      long logStartOffset,
      long logEndOffset,
      LeaderEpochs epochs,
      ProducerStates producers,
      Optional<String> corruption) {
    this(
        segments,
        activeIndex,
        firstTimestampMs,
        logStartOffset,
        logEndOffset,
        epochs,
        producers,
        corruption.map(Corruption.WholeLog::new).orElse(null));
  }

  /** A log with intact files. */
  public LoadedLog(
      List<Segment> segments,
      SegmentIndex activeIndex,
      long firstTimestampMs,
      long logStartOffset,
      long logEndOffset,
      LeaderEpochs epochs,
      ProducerStates producers) {
    this(
        segments,
        activeIndex,
        firstTimestampMs,
        logStartOffset,
        logEndOffset,
        epochs,
        producers,
        (Corruption) null);
  }

  /** The text of the damage. */
  public Optional<String> corruption() {
    return Optional.ofNullable(damage).map(Corruption::text);
  }
}
