package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.StateMemory.Account;
import io.barnabas.environment.StateMemory.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateMemoryTest {
  private final StateMemory memory = new StateMemory(new ResourceBudget(1_000_000, 1, 1, 1));
  private final Account groups = memory.of(Kind.GROUPS);
  private final Account partitions = memory.of(Kind.PARTITIONS);

  @ParameterizedTest
  @EnumSource
  void oneKindAtItsLimitLeavesEveryOtherRoomBeyondWhatItHas(Kind full) {
    Stream.of(Kind.values()).forEach(kind -> memory.of(kind).set(20_000));

    memory.of(full).set(memory.of(full).limitBytes());

    assertThat(Kind.values()).allMatch(kind -> kind == full != memory.of(kind).hasRoomFor(10_000));
  }

  @Test
  void allKindsAtTheirLimitsStayNearThePool() {
    long usedBytes = 0;
    for (Kind kind : Kind.values()) {
      Account account = memory.of(kind);
      account.set(account.limitBytes());
      assertThat(account.usedBytes()).isGreaterThanOrEqualTo(5_500);
      usedBytes += account.usedBytes();
    }
    assertThat(usedBytes).isBetween(550_000L, 590_000L);
  }

  @Test
  void roomForAFailoverAndReservedBytesAreNotLent() {
    groups.weigh(3);
    groups.add(100_000);
    assertThat(partitions.limitBytes()).isEqualTo(225_000);

    partitions.reserve(250_000);
    assertThat(groups.limitBytes()).isEqualTo(90_000);
  }
}
