package io.barnabas.log.state;

import io.barnabas.log.Corruption;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import java.util.List;
import java.util.Optional;

/**
 * A log as found on the disk.
 *
 * @param segments ordered by base offset, at least one
 * @param activeIndex the indexes of the last of them
 * @param firstTimestampMs largest timestamp of the active segment's first batch, -1 if there is
 *     none
 * @param corruption what is wrong with the files though the log could be loaded
 */
public record LoadedLog(
    List<Segment> segments,
    SegmentIndex activeIndex,
    long firstTimestampMs,
    long logStartOffset,
    long logEndOffset,
    LeaderEpochs epochs,
    LateArrivals arrivals,
    ProducerStates producers,
    Optional<Corruption> corruption) {}
