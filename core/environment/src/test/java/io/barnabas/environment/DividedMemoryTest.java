package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DividedMemory.Part;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DividedMemoryTest {
  private final List<Part> parts =
      Stream.generate(new DividedMemory(10_000, 50)::newPart).limit(50).toList();

  private static void fill(Part part) {
    part.add(part.limitBytes() - part.usedBytes());
  }

  @Test
  void anOnlyShardHasAllWhateverItUses() {
    Part only = new DividedMemory(1_001, 1).newPart();
    for (int i = 0; i < 4; i++) {
      assertThat(only.limitBytes()).isEqualTo(1_001);
      only.add(400);
    }
  }

  @Test
  void aBusyShardAmongIdleOnesHasOverHalfAndLeavesThemTheirReserve() {
    fill(parts.getFirst());

    assertThat(parts.getFirst().usedBytes()).isEqualTo(5_100);
    assertThat(parts.getLast().limitBytes()).isEqualTo(100);

    parts.getFirst().add(-5_100);
    assertThat(parts.getLast().limitBytes()).isEqualTo(5_100);
  }

  @Test
  void busyShardsEndUpWithEqualParts() {
    parts.forEach(DividedMemoryTest::fill);
    parts.forEach(DividedMemoryTest::fill);

    assertThat(parts).extracting(Part::usedBytes).containsOnly(200L);
  }

  @Test
  void shardsThatKeepToTheirLimitsNeverExceedTheWhole() {
    Random random = new Random(1);
    for (int step = 0; step < 2_000; step++) {
      Part part = parts.get(random.nextInt(parts.size()));
      part.add(
          random.nextInt(8) == 0
              ? -part.usedBytes()
              : Math.max(0, part.limitBytes() - part.usedBytes()));

      assertThat(parts.stream().mapToLong(Part::usedBytes).sum()).isLessThanOrEqualTo(10_000);
    }
  }
}
