package io.barnabas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.registry.RegistryCalls;
import io.barnabas.registry.RegistryNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a topic written before 0.3.0 keeps its ids, texts and GUIDs. */
class FirstReleaseTest {
  private static RegistryNode node;
  private static RegistryCalls api;
  private static List<Row> rows;

  /**
   * A record that the old release wrote, the request that caused it, and the response that the old
   * release served.
   */
  private record Row(String key, String value, String request, String served) {
    String subject() {
      return StoredJson.object(key).get("subject").asText();
    }

    /** The old response, plus the fields that later releases added. */
    JsonNode servedNow() {
      ObjectNode json = StoredJson.object(served).put("ts", 1).put("deleted", false);
      return json.put("schemaType", json.path("schemaType").asText("AVRO"));
    }
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    try (InputStream in = RegistryNode.class.getResourceAsStream("schemas-of-0b32389a.tsv")) {
      rows =
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .map(line -> line.split("\t", -1))
              .map(it -> new Row(it[0], it[1], it[2], it[3]))
              .toList();
    }
    node = new RegistryNode(folder, Map.of());
    api = node.serve(RegistryNode.DEFAULTS);
    api.get("/subjects").json();
    RecordBatchBuilder batch =
        new RecordBatchBuilder().producer(RecordBatch.REGISTRY_PRODUCER_ID, (short) 0, 0);
    rows.forEach(it -> batch.add(1, UTF_8.encode(it.key()), UTF_8.encode(it.value())));
    SchemasPartition partition = new SchemasPartition(node.cluster());
    partition.append(partition.locate().orElseThrow(), batch.build());
    partition.close();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void everyVersionIsServedAndFoundAsBefore() {
    assertThat(rows).hasSize(6);
    for (Row row : rows) {
      String subject = "/subjects/" + row.subject();
      JsonNode served = row.servedNow();
      JsonNode request = StoredJson.object(row.request());
      assertThat(api.post(subject + "/versions", request).id()).isEqualTo(served.get("id").asInt());
      assertThat(api.post(subject, request).json()).isEqualTo(served);
      assertThat(api.get("/schemas/guids/" + served.get("guid").asText()).json().get("schema"))
          .isEqualTo(served.get("schema"));
    }
  }

  @Test
  void otherSubjectsShareAnIdUnlessItsMessageIndexesAreInDoubt() {
    for (Row row : rows) {
      JsonNode served = row.servedNow();
      int id =
          api.post(
                  "/subjects/other-" + row.subject() + "/versions",
                  StoredJson.object(row.request()))
              .id();
      assertThat(id == served.get("id").asInt())
          .as(row.subject())
          .isEqualTo(!row.subject().equals("map"));
      assertThat(api.get("/subjects/" + row.subject() + "/versions/1").json()).isEqualTo(served);
    }
  }
}
