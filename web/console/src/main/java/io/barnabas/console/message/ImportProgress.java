package io.barnabas.console.message;

import io.barnabas.console.web.BadRequestException;

/** How far an import is, and whether it was cancelled. Thread-safe. */
final class ImportProgress {
  enum Phase {
    UPLOADING,
    CHECKING,
    WRITING
  }

  /**
   * @param done bytes, or messages while writing
   * @param total in the same unit; unknown while uploading
   */
  record State(Phase phase, long done, long total) {}

  private State state = new State(Phase.UPLOADING, 0, 0);
  private boolean isCancelled;

  synchronized State state() {
    return state;
  }

  /** Unless the returned phase is {@code WRITING}, nothing will be written. */
  synchronized State cancel() {
    isCancelled = true;
    return state;
  }

  synchronized boolean isCancelled() {
    return isCancelled;
  }

  /**
   * @throws BadRequestException if the import was cancelled before it began to write
   */
  synchronized void report(Phase phase, long done, long total) {
    if (isCancelled && state.phase() != Phase.WRITING) {
      throw new BadRequestException("the import was cancelled. Nothing was sent");
    }
    state = new State(phase, done, total);
  }
}
