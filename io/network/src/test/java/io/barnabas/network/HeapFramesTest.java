package io.barnabas.network;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Clock;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.network.RequestMemory.Waiter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapFramesTest implements Clock {
  private static final int MB = 1 << 20;

  /** Frames of up to 8 MB, or 4 MB together. */
  private static final ResourceBudget BUDGET = new ResourceBudget(48 * MB, 4 * MB, 1024, 1);

  private final List<String> woken = new ArrayList<>();
  private final Waiter first = () -> woken.add("first");
  private final Waiter second = () -> woken.add("second");
  private final Waiter third = () -> woken.add("third");
  private long nowNs;
  private long roomBytes = 100 * MB;
  private long garbageBytes;
  private int collections;
  private final HeapFrames heap =
      new HeapFrames(
          BUDGET,
          this,
          () -> roomBytes - garbageBytes,
          () -> {
            collections++;
            garbageBytes = 0;
          });

  @Test
  void aFrameThatWaitsIsNotOvertakenByASmallerOne() {
    LargeFrame held = requireNonNull(heap.tryBegin(MB, first));
    assertThat(heap.tryBegin(8 * MB, second)).isNull();
    assertThat(heap.tryBegin(MB, third)).isNull();

    held.giveBack.run();

    assertThat(woken).containsExactly("second");
    assertThat(requireNonNull(heap.tryBegin(8 * MB, second)).shortage).isNull();
    assertThat(heap.tryBegin(MB, third)).isNull();
  }

  @Test
  void aConnectionThatClosesPassesItsTurnOn() {
    heap.tryBegin(MB, first);
    heap.tryBegin(8 * MB, second);
    heap.tryBegin(MB, third);

    heap.forget(second);

    assertThat(woken).containsExactly("third");
    assertThat(heap.tryBegin(MB, third)).isNotNull();
  }

  @Test
  void garbageIsCollectedOnlyWhenItIsInTheWay() {
    requireNonNull(heap.tryBegin(MB, first)).giveBack.run();
    assertThat(collections).isZero();

    garbageBytes = roomBytes;

    assertThat(requireNonNull(heap.tryBegin(MB, first)).shortage).isNull();
    assertThat(collections).isOne();
  }

  @Test
  void aFrameIsRefusedIfTheHeapStaysFull() {
    roomBytes = MB;
    for (int i = 0; i < 2; i++) {
      assertThat(heap.tryBegin(2 * MB, first)).isNull();
      assertThat(heap.tryBegin(2 * MB, first)).isNull();
      nowNs += 1_000_000_000;
    }

    var shortage = requireNonNull(requireNonNull(heap.tryBegin(2 * MB, first)).shortage);
    assertThat(shortage.reason()).contains("2097152 bytes", "free heap", "larger heap");
    assertThat(shortage.isLasting()).isFalse();
    assertThat(collections).isEqualTo(3);
  }

  @Test
  void aLargeReadLeavesRoomForTheCopiesOfOthers() {
    roomBytes = 5 * MB;
    LentFrame held = requireNonNull(heap.tryAllocate(3 * MB));

    assertThat(heap.tryAllocate(3 * MB)).isNull();
    assertThat(heap.tryAllocate(3 * MB)).isNull();
    assertThat(collections).isOne();
    assertThat(heap.tryBegin(3 * MB, first)).isNull();

    held.release().run();
    assertThat(woken).containsExactly("first");
    roomBytes = 0;
    assertThat(heap.tryAllocate(MB)).isNotNull();
  }

  @Override
  public long monotonicNs() {
    return nowNs;
  }

  @Override
  public long wallMs() {
    return 0;
  }
}
