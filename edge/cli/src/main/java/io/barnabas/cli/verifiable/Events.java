package io.barnabas.cli.verifiable;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Console;
import io.barnabas.client.TopicPartition;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints what happens, each as a line of JSON with Kafka's names. Any thread. */
final class Events {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Console console;

  Events(Console console) {
    this.console = console;
  }

  /**
   * Prints an event.
   *
   * @param namesAndValues in turn; numbers, text, and lists of such maps
   */
  synchronized void tell(String event, @Nullable Object... namesAndValues) {
    Map<String, @Nullable Object> fields =
        map("timestamp", System.currentTimeMillis(), "name", event);
    fields.putAll(map(namesAndValues));
    try {
      console.out().println(MAPPER.writeValueAsString(fields));
      console.out().flush();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Map<String, @Nullable Object> map(@Nullable Object... namesAndValues) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return fields;
  }

  static Map<String, @Nullable Object> of(TopicPartition partition, Object... namesAndValues) {
    Map<String, @Nullable Object> fields =
        map("topic", partition.topic(), "partition", partition.partition());
    fields.putAll(map(namesAndValues));
    return fields;
  }
}
