package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SecondChanceTest {
  private final SecondChance<SecondChance.Entry> cache = new SecondChance<>();
  private final List<SecondChance.Entry> entries =
      Stream.generate(SecondChance.Entry::new).limit(3).toList();

  @BeforeEach
  void fill() {
    entries.forEach(cache::add);
  }

  @Test
  void theOldestEntryThatWasNotUsedGoesFirst() {
    entries.getFirst().markUsed();
    assertThat(cache.evict(_ -> true)).isSameAs(entries.get(1));
    assertThat(cache.size()).isEqualTo(2);
  }

  @Test
  void oneGoesEvenIfAllWereUsed() {
    entries.forEach(SecondChance.Entry::markUsed);
    assertThat(cache.evict(entries.getLast()::equals)).isSameAs(entries.getLast());
  }

  @Test
  void entriesInUseStay() {
    assertThat(cache.evict(_ -> false)).isNull();
    assertThat(cache.size()).isEqualTo(3);
  }
}
