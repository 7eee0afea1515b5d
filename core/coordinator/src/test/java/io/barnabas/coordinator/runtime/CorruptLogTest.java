package io.barnabas.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorruptLogTest {

  private static RuntimeWorld crashedAfterThreeBatches() {
    RuntimeWorld world = RuntimeWorld.loaded(5);
    for (int i = 0; i < 3; i++) {
      world.await(world.ask(it -> it.raise("a")));
    }
    world.crash();
    world.start();
    return world;
  }

  private static void flip(ByteBuffer batch, int position) {
    batch.put(position, (byte) (batch.get(position) ^ 0x10));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aCoordinatorServesNothingUntilACorruptBatchIsRepaired(int index) {
    int sizeBytes = crashedAfterThreeBatches().stored.all().get(index).limit();
    // Base offset, length, magic, checksum, producer id, value.
    for (int position : List.of(3, 7, 9, 11, 16, 18, 45, sizeBytes - 5)) {
      RuntimeWorld world = crashedAfterThreeBatches();
      flip(world.stored.all().get(index), position);
      world.shard().execute(world.runtime()::load);
      world.world.runFor(500_000_000);

      assertThat(world.isLoaded()).as("loaded with byte %d changed", position).isFalse();
      assertThat(world.refusal(world.ask(it -> it.read("a"))))
          .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

      flip(world.stored.all().get(index), position);
      world.settle();
      assertThat((long) world.await(world.ask(it -> it.read("a")))).isEqualTo(3);
    }
  }
}
