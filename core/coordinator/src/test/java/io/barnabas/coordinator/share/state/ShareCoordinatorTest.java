package io.barnabas.coordinator.share.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.InMemoryRuntime;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.environment.Shard;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShareCoordinatorTest {
  private static final Uuid TOPIC = new Uuid(1, 2);
  private static final SharePartitionKey KEY = new SharePartitionKey("group", TOPIC, 0);
  private static final long INTERVAL_NS = 1_000_000_000L;

  /** A coordinator that snapshots and prunes every second. */
  private static final class Scene implements ShareCoordinator.Host {
    final SimulatedWorld world = new SimulatedWorld(1);
    final Shard shard = world.start(world.newVolume(Path.of("/v")), 1).shards().getFirst();
    int partitions = 3;
    long prunedTo;
    InMemoryRuntime<ShareCoordinator> runtime = start();

    InMemoryRuntime<ShareCoordinator> start() {
      return onShard(
          () ->
              new InMemoryRuntime<>(
                  shard.clock(),
                  shard.timers(),
                  shard.randomness(),
                  context ->
                      new ShareCoordinator(
                          context, new ShareCoordinator.Config(3, 1_000, 1_000), this),
                  _ -> {}));
    }

    <T> T onShard(Supplier<T> work) {
      CompletableFuture<T> result = CompletableFuture.supplyAsync(work, shard);
      world.runUntil(result::isDone, INTERVAL_NS);
      return result.join();
    }

    <T> T ask(Function<ShareCoordinator, Decision<T>> question) {
      return runtime.ask(question).toCompletableFuture().join();
    }

    /** Returns a new coordinator loaded from the pruned log. */
    ShareCoordinator loadedAnew() {
      List<CoordinatorRecord> log = runtime.committedRecords();
      ShareCoordinator fresh = start().machine();
      for (int offset = (int) prunedTo; offset < log.size(); offset++) {
        fresh.replay(log.get(offset), new RecordOrigin(offset, 0, -1));
      }
      return fresh;
    }

    @Override
    public int partitionCount(Uuid topicId) {
      return partitions;
    }

    @Override
    public void prune(long offset) {
      prunedTo = Math.max(prunedTo, offset);
    }
  }

  private static ShareState write(long startOffset, StateBatch... batches) {
    return new ShareState(1, 0, new ShareProgress(startOffset, 0, List.of(batches)));
  }

  @Property(tries = 200)
  void whatIsCommittedSurvivesSnapshotsAndPruning(Draw draw) {
    Scene scene = new Scene();
    Map<SharePartitionKey, ShareProgress> model = new HashMap<>();
    for (int step = 0; step < 40; step++) {
      var key = new SharePartitionKey("group", TOPIC, draw.index(3));
      ShareProgress before = model.get(key);
      if (before == null) {
        scene.ask(it -> it.initialize(key, 1, 0));
        model.put(key, ShareProgress.from(0));
      } else if (draw.chance(0.1)) {
        scene.ask(it -> it.delete(key));
        model.remove(key);
      } else {
        ShareState write = write(draw.intIn(-1, step), StateBatchesTest.anyBatch(draw));
        boolean fails = draw.chance(0.2);
        scene.runtime.holdWrites();
        scene.runtime.ask(it -> it.write(key, write));
        scene.world.runFor(draw.oneOf(0L, 0L, INTERVAL_NS));
        if (fails) {
          scene.runtime.failWrites(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
          scene.runtime.commitWrites();
          long start = Math.max(before.startOffset(), write.progress().startOffset());
          model.put(
              key,
              new ShareProgress(
                  start,
                  0,
                  StateBatches.merge(before.batches(), write.progress().batches(), start)));
        }
      }
    }
    ShareCoordinator loaded = scene.loadedAnew();
    for (int partition = 0; partition < 3; partition++) {
      var key = new SharePartitionKey("group", TOPIC, partition);
      if (model.containsKey(key)) {
        assertThat(loaded.read(key, 0).response().toCompletableFuture().join().progress())
            .isEqualTo(model.get(key));
      } else {
        assertThatThrownBy(() -> loaded.read(key, 0)).hasMessageContaining("not initialized");
      }
    }
  }

  @Test
  void aColdSharePartitionDoesNotHoldPruningUpAndAQuietLogDoesNotGrow() {
    Scene scene = new Scene();
    scene.ask(it -> it.initialize(new SharePartitionKey("cold", TOPIC, 0), 1, 0));
    scene.ask(it -> it.initialize(KEY, 1, 0));
    LongStream.range(0, 50).forEach(offset -> scene.ask(it -> it.write(KEY, write(offset))));

    scene.world.runFor(5 * INTERVAL_NS);
    int size = scene.runtime.committedRecords().size();
    scene.world.runFor(5 * INTERVAL_NS);

    assertThat(scene.runtime.committedRecords()).hasSize(size);
    assertThat(size - scene.prunedTo).isEqualTo(2);
  }

  @Test
  void theStateOfADeletedTopicIsDeleted() {
    Scene scene = new Scene();
    scene.ask(it -> it.initialize(KEY, 1, 0));
    scene.partitions = 0;

    scene.world.runFor(3 * INTERVAL_NS);

    assertThat(scene.runtime.committedRecords().getLast()).isEqualTo(StoredState.tombstone(KEY));
    assertThat(scene.prunedTo).isEqualTo(2);
  }

  @Test
  void aRepeatedInitializationKeepsTheProgress() {
    Scene scene = new Scene();
    scene.ask(it -> it.initialize(KEY, 1, -1));
    scene.ask(it -> it.write(KEY, write(7)));

    scene.ask(it -> it.initialize(KEY, 1, -1));

    assertThat(scene.ask(it -> it.summarize(KEY)).startOffset()).isEqualTo(7);
  }

  @Test
  void aRepeatedResetKeepsWhatWasAcknowledgedSince() {
    Scene scene = new Scene();
    scene.ask(it -> it.initialize(KEY, 1, 5));
    scene.ask(it -> it.write(KEY, write(5, new StateBatch(7, 9, (byte) 2, (short) 1, 0))));

    scene.ask(it -> it.initialize(KEY, 1, 5));
    assertThat(scene.ask(it -> it.read(KEY, 0)).progress().batches()).hasSize(1);

    scene.ask(it -> it.initialize(KEY, 2, 5));
    assertThat(scene.ask(it -> it.read(KEY, 0)).progress().batches()).isEmpty();
  }
}
