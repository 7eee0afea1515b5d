package io.barnabas.observability.logging;

import io.barnabas.environment.Internal;
import org.slf4j.LoggerFactory;

/** SLF4J's logger factory is one of these where it drops lines instead of waiting for a disk. */
@Internal
public interface DroppedLines {
  /** Of server.log and audit.log, since the start. Any thread. */
  long droppedLines();

  /** Zero where the broker runs in an application that does the logging. */
  static long ofProcess() {
    return LoggerFactory.getILoggerFactory() instanceof DroppedLines own ? own.droppedLines() : 0;
  }
}
