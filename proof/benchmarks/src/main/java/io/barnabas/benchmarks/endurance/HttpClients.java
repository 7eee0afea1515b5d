package io.barnabas.benchmarks.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.benchmarks.endurance.Deployment.Port;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Uses the HTTP proxy, the schema registry and the console of the lasting nodes. */
final class HttpClients {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SCHEMA = "\"string\"";
  private static final List<String> PAGES =
      List.of(
          "/",
          "/metrics",
          "/api/overview",
          "/api/alerts",
          "/api/topics",
          "/api/groups",
          "/api/groups/classic/history",
          "/api/topics/classic/messages",
          "/api/queues",
          "/api/transactions",
          "/api/subjects",
          "/api/mirrors",
          "/api/backup",
          "/api/brokers");

  private final Deployment cluster;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .cookieHandler(new CookieManager())
          .build();
  private int visitedId;

  HttpClients(Deployment cluster) {
    this.cluster = cluster;
  }

  private HttpRequest.Builder request(Port port, String path) {
    // A console session is valid on one node only.
    int id =
        port == Port.CONSOLE
            ? visitedId
            : ThreadLocalRandom.current().nextInt(Deployment.RESTARTED_ID);
    byte[] login = (Deployment.USER + ":" + cluster.password()).getBytes(StandardCharsets.UTF_8);
    return HttpRequest.newBuilder(URI.create("http://" + cluster.address(id, port) + path))
        .timeout(Duration.ofMinutes(1))
        .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw new IOException(response + " " + response.body());
    }
    return response.body();
  }

  private JsonNode post(Port port, String path, String type, Object body)
      throws IOException, InterruptedException {
    return JSON.readTree(send(posting(port, path, type, body)));
  }

  private HttpRequest.Builder posting(Port port, String path, String type, Object body)
      throws IOException {
    return request(port, path)
        .header("Content-Type", type)
        .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
  }

  /** Produces Avro. After a failure, the records may or may not have been stored. */
  void produce(Ledger ledger) throws IOException, InterruptedException {
    Ledger.Batch batch = ledger.next();
    try {
      JsonNode response =
          post(
              Port.PROXY,
              "/topics/" + ledger.topic() + "/partitions/" + batch.partition(),
              "application/vnd.kafka.avro.v2+json",
              Map.of(
                  "value_schema",
                  SCHEMA,
                  "records",
                  batch.values().stream().map(it -> Map.of("value", it)).toList()));
      Ledger.require(
          response.findValues("error_code").stream().allMatch(JsonNode::isNull),
          "Status 200 hides a failed record: " + response);
      ledger.acknowledge();
    } catch (IOException e) {
      batch.values().forEach(ledger::allowCopy);
      throw e;
    }
  }

  void produceWithoutSchema(String topic) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        posting(
            Port.PROXY,
            "/topics/" + topic,
            "application/vnd.kafka.json.v2+json",
            Map.of("records", List.of(Map.of("value", Ledger.WITHDRAWN))));
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    Ledger.require(response.statusCode() != 200, topic + " accepted a record without a schema");
    if (response.statusCode() != 422) {
      throw new IOException(response + " " + response.body());
    }
  }

  /**
   * @param next the offset to read next in each partition, which this method advances
   */
  void consume(Ledger ledger, long[] next) throws IOException, InterruptedException {
    for (int partition = 0; partition < next.length; partition++) {
      String path =
          "/topics/%s/partitions/%d/records?format=schema&offset=%d"
              .formatted(ledger.topic(), partition, next[partition]);
      for (JsonNode record : JSON.readTree(send(request(Port.PROXY, path))).path("records")) {
        if (!record.has("value")) {
          throw new IOException("Not decoded: " + record);
        }
        long offset = record.path("offset").asLong();
        ledger.read(partition, offset, record.path("value").asText());
        next[partition] = offset + 1;
      }
    }
  }

  void registerAndDeleteSchema() throws IOException, InterruptedException {
    String name = "s" + System.currentTimeMillis();
    String schema = JSON.writeValueAsString(Map.of("type", "fixed", "name", name, "size", 1));
    post(
        Port.REGISTRY,
        "/subjects/" + name + "/versions",
        "application/json",
        Map.of("schema", schema));
    send(request(Port.REGISTRY, "/subjects/" + name).DELETE());
    send(request(Port.REGISTRY, "/subjects/" + name + "?permanent=true").DELETE());
  }

  void visitConsole() throws IOException, InterruptedException {
    visitedId = (visitedId + 1) % Deployment.RESTARTED_ID;
    post(
        Port.CONSOLE,
        "/api/session",
        "application/json",
        Map.of("user", Deployment.USER, "password", cluster.password()));
    for (String page : PAGES) {
      send(request(Port.CONSOLE, page));
    }
  }
}
