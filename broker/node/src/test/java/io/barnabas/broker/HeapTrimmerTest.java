package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Shard;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
  private final SimulatedWorld world = new SimulatedWorld(1);
  private long liveMb = 48;
  private long garbageMb;
  private int collections;

  @BeforeEach
  void start() {
    Shard home = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();
    new HeapTrimmer(home, () -> (liveMb + garbageMb) << 20, this::collect).start();
  }

  private void collect() {
    garbageMb = 0;
    collections++;
  }

  private void everyTenSecondsOfAnHour(Runnable change) {
    for (int i = 0; i < 360; i++) {
      change.run();
      world.runFor(10_000_000_000L);
    }
  }

  @Test
  void garbageDoesNotPileUp() {
    everyTenSecondsOfAnHour(() -> assertThat(garbageMb++).isLessThan(20));
  }

  @Test
  void aHeapThatDoesNotGrowIsNotCollected() {
    everyTenSecondsOfAnHour(() -> {});

    assertThat(collections).isZero();
  }

  @Test
  void growingStateCausesFewCollections() {
    everyTenSecondsOfAnHour(() -> liveMb++);

    assertThat(collections).isBetween(1, 10);
  }
}
