package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardMemoryTest {
  private static final int LIMIT = 64 << 20;
  private static final int SHARDS = 16;

  private final RequestMemory process = new RequestMemory(LIMIT);
  private final ShardMemory memory = new ShardMemory(process, SHARDS);

  @Test
  void steadyRequestsLeaveTheSharedCounterAlone() {
    memory.take(16_000);
    memory.giveBack(16_000);
    for (int i = 0; i < 3; i++) {
      assertThat(memory.tryTake(16_000)).isTrue();
      assertThat(process.usedBytes()).isEqualTo(16_000);
      memory.giveBack(16_000);
      assertThat(process.usedBytes()).isEqualTo(16_000);
    }
  }

  @Test
  void idleShardsKeepASixteenthAtMost() {
    List<ShardMemory> all =
        Stream.generate(() -> new ShardMemory(process, SHARDS)).limit(SHARDS).toList();
    for (int bytes = 1; bytes < LIMIT; bytes *= 2) {
      for (ShardMemory shard : all) {
        shard.take(bytes);
        shard.giveBack(bytes);
      }
      assertThat(process.usedBytes())
          .isEqualTo(all.stream().mapToLong(ShardMemory::creditBytes).sum())
          .isLessThanOrEqualTo(LIMIT / 16);
    }
  }

  @Test
  void aWaitingConnectionGetsWhatIsGivenBack() {
    List<String> woken = new ArrayList<>();
    memory.take(1_000);
    process.awaitMore(() -> woken.add("waiter"));
    memory.giveBack(1_000);
    assertThat(process.usedBytes()).isZero();
    assertThat(woken).hasSize(1);
  }

  @Test
  void theLimitHolds() {
    assertThat(memory.tryTake(LIMIT)).isTrue();
    assertThat(new ShardMemory(process, SHARDS).tryTake(1)).isFalse();
  }
}
