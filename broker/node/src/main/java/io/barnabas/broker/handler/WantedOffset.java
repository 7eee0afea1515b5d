package io.barnabas.broker.handler;

import io.barnabas.log.TimestampedOffset;
import io.barnabas.replication.WholeLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Interprets the timestamp of ListOffsets: a time, or by a negative number a place. */
sealed interface WantedOffset {
  /** Nothing found. */
  TimestampedOffset NOTHING = new TimestampedOffset(-1, -1, -1);

  /** How far the asker may read. */
  enum End {
    LAST_STABLE,
    HIGH_WATERMARK,
    /** For replicas. */
    LOG_END;

    long of(WholeLog log) {
      return switch (this) {
        case LAST_STABLE -> log.local().lastStableOffset();
        case HIGH_WATERMARK -> log.local().highWatermark();
        case LOG_END -> log.local().logEndOffset();
      };
    }
  }

  /** The first version in which it may be asked for. */
  short firstVersion();

  CompletionStage<TimestampedOffset> findIn(WholeLog log);

  /** Reads the field. What is unknown is as if it came in a version that is yet to be. */
  static WantedOffset of(long timestamp, End end) {
    return switch (Math.clamp(timestamp, Integer.MIN_VALUE, 0)) {
      case 0 -> new AtTime(timestamp, end);
      case -1 -> new Latest(end);
      case -2 -> new Earliest((short) 0);
      case -3 -> new MaxTimestamp(end);
      case -4 -> Tiered.EARLIEST_LOCAL;
      case -5 -> Tiered.LAST_TIERED;
      case -6 -> Tiered.EARLIEST_PENDING_UPLOAD;
      default -> new Earliest(Short.MAX_VALUE);
    };
  }

  /** The first record that is not older. */
  record AtTime(long timestampMs, End end) implements WantedOffset {
    @Override
    public short firstVersion() {
      return 0;
    }

    @Override
    public CompletionStage<TimestampedOffset> findIn(WholeLog log) {
      return log.offsetForTimestamp(timestampMs).thenApply(found -> readable(found, log, end));
    }
  }

  /** The end of what the asker may read. */
  record Latest(End end) implements WantedOffset {
    @Override
    public short firstVersion() {
      return 0;
    }

    @Override
    public CompletionStage<TimestampedOffset> findIn(WholeLog log) {
      TimestampedOffset latest = log.local().latestOffset();
      return CompletableFuture.completedStage(
          new TimestampedOffset(latest.timestampMs(), end.of(log), latest.leaderEpoch()));
    }
  }

  /** The first offset. */
  record Earliest(short firstVersion) implements WantedOffset {
    @Override
    public CompletionStage<TimestampedOffset> findIn(WholeLog log) {
      return CompletableFuture.completedStage(log.at(log.startOffset()));
    }
  }

  /** The first record with the largest timestamp (KIP-734). */
  record MaxTimestamp(End end) implements WantedOffset {
    @Override
    public short firstVersion() {
      return 7;
    }

    @Override
    public CompletionStage<TimestampedOffset> findIn(WholeLog log) {
      return log.offsetOfMaxTimestamp().thenApply(found -> readable(found, log, end));
    }
  }

  /** The borders between local and remote storage (KIP-405, KIP-1005, KIP-1023). */
  enum Tiered implements WantedOffset {
    EARLIEST_LOCAL,
    LAST_TIERED,
    EARLIEST_PENDING_UPLOAD;

    @Override
    public short firstVersion() {
      return switch (this) {
        case EARLIEST_LOCAL -> 8;
        case LAST_TIERED -> 9;
        case EARLIEST_PENDING_UPLOAD -> 11;
      };
    }

    @Override
    public CompletionStage<TimestampedOffset> findIn(WholeLog log) {
      long end = log.tieredEndOffset();
      return CompletableFuture.completedStage(
          switch (this) {
            case EARLIEST_LOCAL -> log.at(log.local().logStartOffset());
            case LAST_TIERED -> end == 0 ? NOTHING : log.at(end - 1);
            case EARLIEST_PENDING_UPLOAD ->
                log.isTiered()
                    ? readable(
                        Optional.of(log.at(Math.max(end, log.startOffset()))),
                        log,
                        End.HIGH_WATERMARK)
                    : NOTHING;
          });
    }
  }

  private static TimestampedOffset readable(
      Optional<TimestampedOffset> found, WholeLog log, End end) {
    return found.filter(record -> record.offset() < end.of(log)).orElse(NOTHING);
  }
}
