package io.barnabas.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.replication.Brokers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageBrokersTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, false",
    "::1, false",
    "[fe80::a], false",
    "localhost, true",
    "kafka-0, true",
    "1.example, true",
    "1.2.3.4.5, true"
  })
  void onlyANameIsLeftToBeLookedUp(String host, boolean isUnresolved) {
    assertThat(Brokers.address(host, 9092).isUnresolved()).isEqualTo(isUnresolved);
  }
}
