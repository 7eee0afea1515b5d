package io.barnabas.log;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What is wrong with a log's files. Code branches on the type; the text is for the operator. */
public sealed interface Corruption {
  String text();

  /** A segment has corrupt batches or indexes, or offsets in or after it are missing. */
  record InSegment(long baseOffset, String text) implements Corruption {}

  /** The first segments are gone; the log began at this offset. The rest is intact. */
  record MissingStart(long offset, String text) implements Corruption {}

  /** A batch of a segment and the leader epoch checkpoint disagree; either may be wrong. */
  record EpochMismatch(long baseOffset, String text) implements Corruption {}

  /** The log as a whole cannot be trusted. */
  record WholeLog(String text) implements Corruption {}

  /** An exception that is thrown for corrupt files. */
  interface Source {
    Corruption corruption();
  }

  /** Attributes corruption to the file's segment, or to the whole log if it is no segment file. */
  static Corruption of(Path file, String text) {
    String name = String.valueOf(file.getFileName());
    OptionalLong base =
        SegmentPaths.baseOffsetOf(name, name.substring(Math.max(0, name.indexOf('.'))));
    return base.isPresent() ? new InSegment(base.getAsLong(), text) : new WholeLog(text);
  }

  /** Finds corruption among a failure's causes. Retrying cannot fix such a failure. */
  static Optional<Corruption> in(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> Optional.empty();
      case Source source -> Optional.of(source.corruption());
      default -> in(failure.getCause());
    };
  }
}
