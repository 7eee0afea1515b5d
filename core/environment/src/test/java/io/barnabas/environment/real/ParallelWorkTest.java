package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.DiskWork;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ParallelWorkTest {
  private final NioVolume volume = new NioVolume();

  @Test
  void thePartsRunAtTheSameTime() throws IOException {
    Phaser all = new Phaser(4);
    DiskWork<Integer> part = _ -> all.arriveAndAwaitAdvance();
    volume.runAll(Collections.nCopies(4, part));
    assertThat(all.getPhase()).isOne();
  }

  @Test
  void theFailureOfAnyPartIsThrownWhenAllHaveEnded() {
    CompletableFuture<Void> failing = new CompletableFuture<>();
    AtomicBoolean hasEnded = new AtomicBoolean();
    List<DiskWork<?>> parts =
        List.of(
            _ -> true,
            _ -> {
              failing.complete(null);
              throw new IOException("No space left on device");
            },
            _ -> {
              failing.join();
              return hasEnded.getAndSet(true);
            });
    assertThatThrownBy(() -> volume.runAll(parts)).hasMessage("No space left on device");
    assertThat(hasEnded).isTrue();
  }
}
