package io.barnabas.observability.logging;

import org.slf4j.LoggerFactory;

/** Implemented by an SLF4J logger factory that drops lines instead of waiting for the disk. */
public interface DroppedLines {
  /**
   * Returns the number of lines dropped from server.log and audit.log since startup. May be called
   * from any thread.
   */
  long droppedLines();

  /** Returns 0 if the broker is embedded in an application with its own logging. */
  static long ofProcess() {
    return LoggerFactory.getILoggerFactory() instanceof DroppedLines own ? own.droppedLines() : 0;
  }
}
