package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressCacheTest {
  @Test
  void onlyTheDefaultsAreShortened() {
    AddressCache.shorten();
    assertThat(seconds()).containsExactly("1", "1", "30");

    Security.setProperty("networkaddress.cache.ttl", "7");
    Security.setProperty("networkaddress.cache.negative.ttl", "3");
    AddressCache.shorten();
    assertThat(seconds()).containsExactly("7", "3", "30");
  }

  private static Stream<String> seconds() {
    return Stream.of("ttl", "negative.ttl", "stale.ttl")
        .map(it -> Security.getProperty("networkaddress.cache." + it));
  }
}
