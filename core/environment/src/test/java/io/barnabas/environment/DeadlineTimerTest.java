package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.real.SystemClock;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeadlineTimerTest {
  private final Queue<Runnable> scheduled = new ArrayDeque<>();
  private final Timers timers =
      (_, task) -> {
        scheduled.add(task);
        return () -> scheduled.remove(task);
      };

  @Test
  void anOwnerThatThrowsIsCalledAgain() {
    AtomicInteger calls = new AtomicInteger();
    DeadlineTimer timer =
        new DeadlineTimer(
            new SystemClock(),
            timers,
            _ -> {
              if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("planted");
              }
              return DeadlineTimer.NONE;
            });
    timer.watch(timer.after(10));

    assertThatThrownBy(scheduled.remove()::run).hasMessage("planted");
    scheduled.remove().run();

    assertThat(calls).hasValue(2);
    assertThat(scheduled).isEmpty();
  }
}
