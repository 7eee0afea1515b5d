package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link PackedAppends} with a plain list. An append spans 10 offsets, a block 1,280. */
class PackedAppendsTest {
  private final PackedAppends packed = new PackedAppends();
  private final List<RecoveredAppend> expected = new ArrayList<>();
  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 127, 128, 129, 256, 257})
  void appendsComeBackAsTheyWereAdded(int count) {
    add(Long.MAX_VALUE - 10_000, count);
    assertSame();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5, 1270, 1275, 1280, 1285, 1290, 2560, 2995, 3000, 4000})
  void appendsGoOnAfterATruncation(long offset) {
    add(0, 300);
    packed.truncateTo(offset);
    expected.removeIf(append -> append.span().baseOffset() >= offset);
    expected.replaceAll(append -> append.upTo(offset));
    assertSame();

    add(offset, 130);
    assertSame();
  }

  private void add(long firstOffset, int count) {
    for (int i = 0; i < count; i++) {
      long base = firstOffset + 10L * i;
      RecoveredAppend append =
          new RecoveredAppend(
              Path.of(random.nextInt(3) + ".journal"),
              random.nextLong(Long.MAX_VALUE),
              random.nextInt(Integer.MAX_VALUE),
              new JournalSpan(base / 4, base, base + 10, base / 2, base / 3));
      packed.add(append);
      expected.add(append);
    }
  }

  private void assertSame() {
    assertThat(packed.iterator()).toIterable().containsExactlyElementsOf(expected);
    assertThat(IntStream.range(0, packed.size()).mapToObj(packed::get)).isEqualTo(expected);
  }
}
