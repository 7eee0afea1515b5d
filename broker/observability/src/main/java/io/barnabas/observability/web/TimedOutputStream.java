package io.barnabas.observability.web;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Disconnects a client that stops reading, which would otherwise hold its request slot forever.
 *
 * @deprecated for the JDK's HTTP servers, which Barnabas no longer uses
 */
@Deprecated
public final class TimedOutputStream extends FilterOutputStream {
  private static final int PIECE_BYTES = 64 << 10;

  private final Duration timeout;

  public TimedOutputStream(OutputStream out, Duration timeout) {
    super(out);
    this.timeout = timeout;
  }

  private interface Write {
    void run() throws IOException;
  }

  @Override
  public void write(int oneByte) throws IOException {
    timed(() -> out.write(oneByte));
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; done += PIECE_BYTES) {
      int start = done;
      timed(() -> out.write(bytes, offset + start, Math.min(PIECE_BYTES, length - start)));
    }
  }

  @Override
  public void flush() throws IOException {
    timed(out::flush);
  }

  @Override
  public void close() throws IOException {
    timed(out::close);
  }

  /** An interrupt closes the channel that a thread is blocked on. */
  private void timed(Write write) throws IOException {
    Future<?> alarm =
        ForkJoinPool.commonPool()
            .schedule(Thread.currentThread()::interrupt, timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      write.run();
    } finally {
      alarm.cancel(false);
    }
  }
}
