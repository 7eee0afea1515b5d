package io.barnabas.server.logging;

import io.barnabas.environment.Defects;
import io.barnabas.observability.logging.LogFormat;
import io.barnabas.observability.logging.LogLevel;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines on a dedicated thread, so that a slow or full disk never blocks a shard. Lines
 * are dropped if the queue is full or a write fails; their count is logged once writing recovers.
 */
final class LineQueue {
  static final int MAX_BYTES = 2 << 20;
  private static final long CLOSE_MS = 5_000;

  private final Destination destination;
  private final LogFormat format;
  private final Thread writer;
  private final ArrayDeque<byte[]> lines = new ArrayDeque<>();
  private int queuedBytes;
  private boolean isClosed;
  private final AtomicLong dropped = new AtomicLong();

  /** The number of dropped lines already reported in the log. Confined to the writer thread. */
  private long reported;

  /** Confined to the writer thread. */
  interface Destination {
    /** False if the line may not have been written. */
    boolean write(byte[] line);

    void close();
  }

  private LineQueue(Destination destination, LogFormat format) {
    this.destination = destination;
    this.format = format;
    this.writer = Thread.ofPlatform().daemon().name("log-writer").unstarted(this::writeAll);
  }

  static LineQueue start(Destination destination, LogFormat format) {
    LineQueue queue = new LineQueue(destination, format);
    queue.writer.start();
    return queue;
  }

  synchronized void add(byte[] line) {
    if (queuedBytes + line.length > MAX_BYTES) {
      dropped.incrementAndGet();
      return;
    }
    queuedBytes += line.length;
    lines.add(line);
    notifyAll();
  }

  private synchronized byte @Nullable [] take() throws InterruptedException {
    while (lines.isEmpty() && !isClosed) {
      wait();
    }
    byte[] line = lines.poll();
    queuedBytes -= line == null ? 0 : line.length;
    return line;
  }

  private void writeAll() {
    try {
      for (byte[] line = take(); line != null; line = take()) {
        write(line);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      destination.close();
    }
  }

  private void write(byte[] line) {
    try {
      if (destination.write(line)) {
        reportDropped();
        return;
      }
    } catch (RuntimeException defect) {
      Defects.report("log writer", defect);
    }
    dropped.incrementAndGet();
  }

  private void reportDropped() {
    long count = dropped.get() - reported;
    if (count > 0
        && destination.write(
            LogOutput.notice(
                format,
                LogLevel.WARN,
                "Dropped " + count + " log lines: the disk was full, failing or too slow"))) {
      reported += count;
    }
  }

  long droppedLines() {
    return dropped.get();
  }

  /** Waits for queued lines to be written, with a timeout in case the disk hangs. */
  void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    try {
      writer.join(CLOSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
