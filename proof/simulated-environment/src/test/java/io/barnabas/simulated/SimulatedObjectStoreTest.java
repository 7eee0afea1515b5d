package io.barnabas.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SimulatedObjectStoreTest {
  private static final ByteBuffer BYTES = ByteBuffer.allocate(3);

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedObjectStore bucket = new SimulatedObjectStore(world);
  private final ObjectStore store = bucket.connect();

  @Test
  void aSeedGivesEveryOutcomeOfAWriteAndTheSameAgain() {
    assertThat(outcomes())
        .containsOnly(
            "true, written", "false, written", "failed, written", "failed, late", "failed, never")
        .isEqualTo(new SimulatedObjectStoreTest().outcomes());
  }

  private List<String> outcomes() {
    bucket.misbehave(800);
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      String key = "k" + i;
      String answer =
          await(
              store
                  .putIfAbsent(key, BYTES)
                  .thenApply(Object::toString)
                  .exceptionally(_ -> "failed"));
      boolean written = bucket.content().containsKey(key);
      world.runFor(SimulatedObjectStore.LATE_MAX_NS);
      outcomes.add(
          answer
              + (written ? ", written" : bucket.content().containsKey(key) ? ", late" : ", never"));
    }
    return outcomes;
  }

  @Test
  void aKilledProcessWritesButHearsNothing() {
    SimulatedProcess process = world.start(world.newVolume(Path.of("/data")), 1);
    CompletionStage<Void> put = bucket.connect(process).put("a", BYTES);
    process.kill();
    world.runFor(SimulatedObjectStore.LATE_MAX_NS);
    assertThat(put).isNotDone();
    assertThat(bucket.content()).containsOnlyKeys("a");
  }

  @Test
  void faultsLastUntilItIsCalm() {
    await(store.put("a", BYTES));
    bucket.ignoreConditions();
    assertThat(await(store.putIfAbsent("a", BYTES))).isTrue();
    bucket.refuse(Reason.DENIED, Long.MAX_VALUE);
    assertThatThrownBy(() -> await(store.delete("a"))).hasMessageContaining("DENIED");
    bucket.calm();
    assertThat(await(store.putIfAbsent("a", BYTES))).isFalse();
    assertThat(bucket.requests(SimulatedObjectStore.Request.PUT)).isEqualTo(3);
    assertThat(bucket.requests()).isEqualTo(4);
  }

  @Test
  void objectsCanBeDamagedAndLost() {
    await(store.put("a", BYTES));
    bucket.corrupt("a");
    assertThat(await(store.get("a", 3))).isNotEqualTo(BYTES);
    bucket.remove("a");
    assertThat(bucket.content()).isEmpty();
  }

  private <T> T await(CompletionStage<T> stage) {
    assertThat(world.runUntil(stage.toCompletableFuture()::isDone, SimulatedObjectStore.TIMEOUT_NS))
        .isTrue();
    return stage.toCompletableFuture().join();
  }
}
