package io.barnabas.remotelog;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Each load writes its number into its buffer. */
class RemoteCacheTest {
  private static final int RANGE_BYTES = 10_000;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();
  private final RemoteCache cache =
      new RemoteCache(
          shard, new DividedMemory(16 * RANGE_BYTES, 1).newPart(), RANGE_BYTES, () -> 500);
  private final List<byte[]> buffers = new ArrayList<>();

  private void load(int count, CompletionStage<Void> outcome) {
    for (int i = 0; i < count; i++) {
      int number = buffers.size();
      String key = "" + number;
      var item =
          new RemoteCache.Item<>(
              key,
              RANGE_BYTES,
              false,
              () -> {
                buffers.add(cache.bufferFor(key));
                buffers.getLast()[0] = (byte) number;
                return outcome;
              });
      shard.execute(() -> cache.get(item, false));
      assertThat(world.runUntil(() -> buffers.size() > number, 1_000_000_000)).isTrue();
    }
  }

  @Test
  void aBufferIsReusedOnlyWhenNobodyHoldsItAndNeverUnderAResponse() {
    load(1, Stages.done());
    byte[] first = buffers.getFirst();
    ByteBuffer response;
    Runnable release = cache.hold("0");
    try (MemoryFile held =
        MemoryFile.ofCached(Path.of("t-0"), ByteBuffer.wrap(first), true, _ -> release.run())) {
      load(40, Stages.done());
      response = held.detach(0, RANGE_BYTES);
    }
    load(40, Stages.done());
    assertThat(response.get(0)).isZero();
    assertThat(first[0]).isPositive();
    assertThat(buffers.stream().distinct().count()).isLessThanOrEqualTo(16);
  }

  @Test
  void theBufferOfAFailedOrUnfinishedLoadIsNotReused() {
    load(1, new CompletableFuture<>());
    load(
        1,
        CompletableFuture.failedStage(
            new ObjectStoreException(ObjectStoreException.Reason.UNAVAILABLE, "timed out")));
    load(40, Stages.done());
    assertThat(new byte[] {buffers.get(0)[0], buffers.get(1)[0]}).containsExactly(0, 1);
  }
}
