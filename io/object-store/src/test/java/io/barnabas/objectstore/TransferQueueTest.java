package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferQueueTest {
  private static final int MB = 1 << 20;

  private final Semaphore started = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);

  /** Every transfer counts as slow with a 2 ns timeout, and as fast with a one-year timeout. */
  @ParameterizedTest
  @CsvSource({"2, 1", "31536000000000000, 8"})
  void theWindowFollowsTheLink(long timeoutNs, int atOnce) throws InterruptedException {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    ThreadFactory factory =
        work -> {
          threads.add(Thread.ofVirtual().unstarted(work));
          return threads.getLast();
        };
    var queue = new TransferQueue(factory, 8, timeoutNs, 2 * MB);
    IntStream.range(0, 20).forEach(_ -> queue.offer(new Held()));
    started.acquireUninterruptibly(2);
    mayEnd.release(2);
    assertThat(started.tryAcquire(atOnce, 1, TimeUnit.MINUTES)).isTrue();
    queue.close();
    mayEnd.release(20);
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(started.availablePermits()).isZero();
  }

  private final class Held implements TransferQueue.Transfer {
    @Override
    public int sizeBytes() {
      return MB;
    }

    @Override
    public boolean run() {
      started.release();
      mayEnd.acquireUninterruptibly();
      return true;
    }
  }
}
