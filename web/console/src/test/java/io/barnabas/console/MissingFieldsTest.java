package io.barnabas.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.console.group.OffsetReset;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.topic.TopicChanges;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** A request body that lacks a field is the user's mistake, and must not count as a defect. */
class MissingFieldsTest {
  @Test
  void eachIsRefusedByName() {
    var unused = new ClientProperties(Map.of("bootstrap.servers", "127.0.0.1:1"));
    try (Cluster cluster = new Cluster(ClientConfig.from(unused, "test"))) {
      OffsetReset reset = new OffsetReset(cluster);
      lacks("name", () -> TopicChanges.create(cluster, read("{}", TopicChanges.Wish.class)));
      lacks(
          "values",
          () ->
              TopicChanges.configure(
                  cluster, "t", read("{}", TopicRoutes.Settings.class).values()));
      lacks("topic", () -> reset.of("g", read("{}", OffsetReset.Wish.class)));
      lacks("to", () -> reset.of("g", read("{\"topic\": \"t\"}", OffsetReset.Wish.class)));
      lacks("base64", () -> read("{}", Schemas.TopicSchema.class));
    }
  }

  private static <T> T read(String json, Class<T> type) {
    return Json.read(json.getBytes(UTF_8), type);
  }

  private static void lacks(String field, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("the field " + field + " is missing");
  }
}
