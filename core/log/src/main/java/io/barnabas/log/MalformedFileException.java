package io.barnabas.log;

import java.io.IOException;
import java.nio.file.Path;

/** A file of ours does not have the content it should have. */
public final class MalformedFileException extends IOException implements Corruption.Source {
  private static final long serialVersionUID = 1L;

  private final transient Corruption corruption;

  public MalformedFileException(Path file, String problem) {
    this(Corruption.of(file, file + ": " + problem));
  }

  public MalformedFileException(Corruption corruption) {
    super(corruption.text());
    this.corruption = corruption;
  }

  @Override
  public Corruption corruption() {
    return corruption;
  }
}
