package io.barnabas.property;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class PropertyTest {
  private final List<Long> seeds = new ArrayList<>();

  @Nested
  class Tries {
    @Property(tries = 20)
    void eachTryDrawsFromASeedOfItsOwn(long seed, Draw draw) {
      seeds.add(seed);
      assertThat(draw.bytes(9, 9)).isEqualTo(new Draw(seed).bytes(9, 9));
    }

    @AfterEach
    void allHaveRun() {
      assertThat(seeds).hasSize(Integer.getInteger("property.tries", 20)).doesNotHaveDuplicates();
    }
  }

  @Test
  void aFailureNamesTheSeedThatReplaysIt() {
    assertThatThrownBy(
            () ->
                PropertyExtension.forSeeds(
                    7,
                    10,
                    seed -> {
                      seeds.add(seed);
                      assertThat(seeds).hasSizeLessThan(3);
                    }))
        .hasMessageContaining("-Dproperty.seed=" + seeds.getLast());
    assertThat(seeds).hasSize(3).startsWith(7L);
  }

  @Property
  void numbersKeepToTheirBounds(Draw draw) {
    long min = draw.anyLong();
    long max = draw.longIn(min, Long.MAX_VALUE);
    assertThat(draw.longIn(min, max)).isBetween(min, max);
  }

  @Test
  void aWideRangeGivesItsBoundsAndSmallNumbers() {
    assertThat(Stream.generate(new Draw(1)::anyLong).limit(1000))
        .contains(Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE)
        .anyMatch(number -> number > 100 && number < 100_000);
  }

  @Property(tries = 100)
  void textIsWellFormed(Draw draw) {
    String text = draw.text(200);
    assertThat(new String(text.getBytes(UTF_8), UTF_8)).isEqualTo(text);
  }
}
