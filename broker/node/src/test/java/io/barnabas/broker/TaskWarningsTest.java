package io.barnabas.broker;

import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Warnings;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TaskWarningsTest {
  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();

  @Test
  void theTasksOfManyPartitionsWarnOnceForEachOutage() {
    try (Warnings warnings = new Warnings()) {
      outage();
      assertThat(warnings.with("Task 'upload' has failed")).hasSize(1);
      assertThat(warnings.with("Task 'download' has failed")).hasSize(1);
      outage();
      assertThat(warnings.with("Task 'upload' has failed")).hasSize(2);
    }
  }

  private void outage() {
    Tasks tasks = new Tasks(shard);
    shard.execute(
        () -> {
          for (int partition = 0; partition < 20; partition++) {
            String name = partition % 2 == 0 ? "upload" : "download";
            tasks.loop(name, Backoff.fixed(5_000), () -> failedStage(new IOException())).runNow();
          }
          shard.timers().schedule(60_000, tasks::close);
        });
    assertThat(world.runUntil(tasks::isClosed, 120_000_000_000L)).isTrue();
  }
}
