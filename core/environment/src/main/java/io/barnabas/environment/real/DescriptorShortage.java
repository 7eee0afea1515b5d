package io.barnabas.environment.real;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a lack of file descriptors (EMFILE, ENFILE) from looking like a failed disk. */
final class DescriptorShortage {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorShortage.class);
  private static final long PAUSE_NS = 20_000_000;
  private static final int PAUSES_PER_WARNING = 500;

  private DescriptorShortage() {}

  /**
   * Retries a call for as long as it fails for lack of descriptors.
   *
   * @param freeOne closes an idle descriptor, and returns false if there is none
   * @param mayWait whether to wait until another thread closes a descriptor; must be false on a
   *     shard
   */
  static <T> T retry(DescriptorCache.Call<T> call, BooleanSupplier freeOne, boolean mayWait)
      throws IOException {
    long pauses = 0;
    while (true) {
      try {
        return call.run();
      } catch (FileSystemException e) {
        if (!caused(e)) {
          throw e;
        }
        if (!freeOne.getAsBoolean()) {
          if (!mayWait || Thread.currentThread().isInterrupted()) {
            throw e;
          }
          pause(e, pauses++);
        }
      }
    }
  }

  private static void pause(FileSystemException cause, long pauses) {
    if (pauses % PAUSES_PER_WARNING == 0) {
      LOG.warn("Out of file descriptors: waiting to open {}. Raise ulimit -n", cause.getFile());
    }
    LockSupport.parkNanos(PAUSE_NS);
  }

  /**
   * Whether a descriptor shortage caused the failure. Java reports the error only as text, which
   * may be localized, so unknown text is compared with the error from opening /dev/null.
   */
  static boolean caused(FileSystemException failure) {
    String reason = failure.getReason();
    if (reason == null) {
      return false;
    }
    if (reason.startsWith("Too many open files") || reason.startsWith("No file descriptors")) {
      return true;
    }
    try {
      FileChannel.open(Path.of("/dev/null")).close();
      return false;
    } catch (IOException e) {
      return e instanceof FileSystemException probe && reason.equals(probe.getReason());
    }
  }
}
