package io.barnabas.config.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PrefixTreeTest {
  private static final int DEPTH = 4_000;
  private static final int STACK_BYTES = 192 << 10;

  /**
   * A very deep tree is cheap to create by adding the longest name first, and a snapshot may replay
   * the names in any order.
   */
  @Test
  void namesThatAllBeginWithEachOtherDoNotOverflowTheStack() throws Exception {
    var task = new FutureTask<>(PrefixTreeTest::changeTheDeepest);
    new Thread(null, task, "small-stack", STACK_BYTES).start();
    assertThat(task.get()).containsExactly(true, true, false);
  }

  /**
   * Returns whether the deepest name is found by lookup, by search, and by search after its
   * removal.
   */
  private static List<Boolean> changeTheDeepest() {
    PrefixTree<Integer> tree = PrefixTree.empty();
    for (int length = DEPTH; length > 0; length--) {
      tree = tree.with("a".repeat(length), length);
    }
    String deepest = "a".repeat(DEPTH + 1);

    PrefixTree<Integer> more = tree.with(deepest, 0);

    return List.of(
        Integer.valueOf(0).equals(more.get(deepest)),
        more.anyMatch((text, value) -> value == 0 && text.equals(deepest)),
        more.with(deepest, null).anyMatch((_, value) -> value == 0));
  }
}
