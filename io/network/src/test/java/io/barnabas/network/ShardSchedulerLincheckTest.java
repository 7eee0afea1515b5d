package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lincheck tries interleavings of the scheduler's threads. The watchdog is off, so a lost wake-up
 * shows as a deadlock.
 */
@Tag("long")
class ShardSchedulerLincheckTest {
  private static final int INTERLEAVINGS = 1_500;

  /** A fake poller that, on request, reports one shard's socket as ready once. */
  private static final class Poller implements ShardScheduler.Poller {
    private boolean isWoken;
    private ShardTurns readable;

    @Override
    public synchronized void poll(long untilNs, List<ShardTurns> ready) {
      try {
        while (untilNs == ShardTurns.NEVER && !isWoken && readable == null) {
          wait();
        }
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      isWoken = false;
      if (readable != null) {
        ready.add(readable);
        readable = null;
      }
    }

    @Override
    public synchronized void wake() {
      isWoken = true;
      notifyAll();
    }

    synchronized void onData(ShardTurns shard) {
      readable = shard;
      notifyAll();
    }
  }

  /** Two shards; the first passes each message on to the second. */
  private static final class Relay {
    final Poller poller = new Poller();
    final AtomicInteger inbox = new AtomicInteger();
    final ShardScheduler scheduler;
    final ShardTurns first;
    private final ShardTurns second;
    private final AtomicInteger relayed = new AtomicInteger();
    private final AtomicInteger inTurn = new AtomicInteger();
    private final CountDownLatch arrived;
    private volatile boolean hasOverlapped;

    Relay(int width, int messages) {
      arrived = new CountDownLatch(messages);
      long farAwayNs = Long.MAX_VALUE / 2;
      WorkerLoad load = new WorkerLoad(2, () -> width > 1 ? farAwayNs : 0);
      load.measure(farAwayNs, 0, false);
      scheduler = new ShardScheduler(2, poller, Thread::new, load);
      first = scheduler.add(_ -> relay());
      second = scheduler.add(_ -> receive());
    }

    private long relay() {
      if (inTurn.incrementAndGet() > 1) {
        hasOverlapped = true;
      }
      relayed.addAndGet(inbox.getAndSet(0));
      second.signal();
      scheduler.wake();
      inTurn.decrementAndGet();
      return ShardTurns.NEVER;
    }

    private long receive() {
      for (int count = relayed.getAndSet(0); count > 0; count--) {
        arrived.countDown();
      }
      return ShardTurns.NEVER;
    }

    void send() {
      inbox.incrementAndGet();
      first.signal();
      scheduler.wake();
    }

    void run(Consumer<Relay> sender) {
      scheduler.start();
      sender.accept(this);
      try {
        arrived.await();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      scheduler.close();
      if (hasOverlapped) {
        throw new AssertionError("Two turns of one shard have overlapped");
      }
    }
  }

  private static void explore(int width, int messages, Consumer<Relay> sender) {
    Lincheck.runConcurrentTest(INTERLEAVINGS, () -> new Relay(width, messages).run(sender));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void everyMessageArrivesAndTurnsNeverOverlap(int width) {
    Consumer<Relay> sender =
        relay -> {
          relay.send();
          relay.send();
        };
    assertThatCode(() -> explore(width, 2, sender)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void deferredActionsAndReadySocketsAreNotLost(int width) {
    Consumer<Relay> sender =
        relay -> {
          relay.scheduler.defer(relay::send);
          relay.inbox.incrementAndGet();
          relay.poller.onData(relay.first);
        };
    assertThatCode(() -> explore(width, 2, sender)).doesNotThrowAnyException();
  }

  @Test
  void aSenderThatForgetsToWakeIsFound() {
    Consumer<Relay> sender =
        relay -> {
          relay.inbox.incrementAndGet();
          relay.first.signal();
        };
    assertThatThrownBy(() -> explore(1, 1, sender)).hasMessageContaining("hung");
  }
}
