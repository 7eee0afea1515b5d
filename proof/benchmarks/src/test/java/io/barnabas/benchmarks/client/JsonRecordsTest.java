package io.barnabas.benchmarks.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JsonRecordsTest {
  @Test
  void makesJsonOfOneSizeThatCarriesItsDueTime() throws IOException {
    JsonRecords records = new JsonRecords();
    ObjectMapper json = new ObjectMapper();
    for (long due = -2_500; due < 2_500; due++) {
      byte[] value = records.next("orders", due).value();
      assertThat(value).hasSize(JsonRecords.VALUE_BYTES);
      assertThat(json.readTree(value).has("note")).isTrue();
      assertThat(JsonRecords.dueNanos(value)).isEqualTo(due);
    }
  }
}
