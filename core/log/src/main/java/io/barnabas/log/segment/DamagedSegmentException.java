package io.barnabas.log.segment;

import io.barnabas.log.Corruption;
import java.io.IOException;
import java.nio.file.Path;

/** A segment holds something else than was once durable in it: bit rot, or a hand in the file. */
public final class DamagedSegmentException extends IOException implements Corruption.Source {
  private static final long serialVersionUID = 1L;

  private final transient Path file;

  public DamagedSegmentException(Path file, long position, long offset) {
    super(
        "%s is corrupt at position %d: corrupt batch at or after offset %d"
            .formatted(file, position, offset));
    this.file = file;
  }

  @Override
  public Corruption corruption() {
    return Corruption.of(file, String.valueOf(getMessage()));
  }
}
