package io.barnabas.server.logging;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.LoggingConfig;
import io.barnabas.observability.logging.LogFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The log files of one process. Brokers that share a directory never share a file: the second
 * broker uses server-2.log and audit-2.log, and so on.
 *
 * @param lock held while this process owns the files
 */
record LogFiles(LineQueue server, LineQueue audit, FileChannel lock) {
  private static final int MAX_PROCESSES = 1_000;

  /**
   * @throws InvalidConfigException if the log files can't be written
   */
  static LogFiles open(Path directory, LoggingConfig config, LogFormat format) {
    try {
      Files.createDirectories(directory);
      for (int number = 1; number <= MAX_PROCESSES; number++) {
        String suffix = number == 1 ? "" : "-" + number;
        FileChannel lock =
            FileChannel.open(directory.resolve(".server" + suffix + ".lock"), CREATE, WRITE);
        if (lock.tryLock() != null) {
          return new LogFiles(
              queue(directory.resolve("server" + suffix + ".log"), config, format),
              queue(directory.resolve("audit" + suffix + ".log"), config, format),
              lock);
        }
        lock.close();
      }
      throw new IOException("too many brokers use it");
    } catch (IOException e) {
      throw new InvalidConfigException(
          "Cannot write log files in %s (%s). Set LOG_DIR to another directory, or logging.max.files=0"
              .formatted(directory, e),
          e);
    }
  }

  private static LineQueue queue(Path file, LoggingConfig config, LogFormat format)
      throws IOException {
    // Check permissions without writing, because a full disk must not prevent startup.
    if (Files.exists(file) && (Files.isDirectory(file) || !Files.isWritable(file))) {
      throw new IOException(file + " is not writable");
    }
    return LineQueue.start(new RollingFile(file, config.maxFileBytes(), config.maxFiles()), format);
  }

  void close() {
    server.close();
    audit.close();
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
