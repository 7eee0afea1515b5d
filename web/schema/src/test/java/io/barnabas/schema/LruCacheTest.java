package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.schema.limit.LruCache;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LruCacheTest {
  private final LruCache<Integer, String> cache = new LruCache<>(4, String::length);

  @Test
  void theLeastRecentlyUsedIsEvicted() {
    cache.put(1, "aa");
    cache.put(2, "bb");
    assertThat(cache.get(1)).isEqualTo("aa");
    cache.put(3, "c");
    assertThat(Stream.of(1, 2, 3).map(cache::get)).containsExactly("aa", null, "c");
  }

  @Test
  void aValueOverTheLimitStaysAloneAndGivesItsBytesBackWhenReplaced() {
    cache.put(1, "a");
    cache.put(2, "too large");
    assertThat(Stream.of(1, 2).map(cache::get)).containsExactly(null, "too large");
    cache.put(2, "bb");
    cache.put(1, "aa");
    assertThat(Stream.of(1, 2).map(cache::get)).containsExactly("aa", "bb");
  }
}
