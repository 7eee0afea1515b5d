package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.PartitionState;
import io.barnabas.conformance.cluster.ThreeNodes;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes that all serve the registry. */
final class RegistryCluster implements AutoCloseable {
  private static final JsonMapper JSON = new JsonMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
  private final ThreeNodes nodes;

  RegistryCluster(Path folder) throws IOException {
    this(folder, Map.of());
  }

  RegistryCluster(Path folder, Map<String, String> more) throws IOException {
    nodes =
        ThreeNodes.start(
            folder,
            id -> {
              Map<String, String> settings = new HashMap<>(more);
              settings.put("schema.registry.port", "" + ports.get(id - 1));
              settings.put("console.port", "-1");
              return settings;
            });
  }

  ThreeNodes nodes() {
    return nodes;
  }

  List<String> urls() {
    return ports.stream().map(port -> "http://127.0.0.1:" + port).toList();
  }

  String bootstrapServers() {
    return IntStream.rangeClosed(1, 3)
        .mapToObj(id -> nodes.broker(id).bootstrapServers())
        .collect(Collectors.joining(","));
  }

  /** Waits until {@code _schemas} is in sync on all nodes, and returns its leader. */
  int awaitReplicated() {
    IntStream.rangeClosed(1, 3).forEach(node -> get(node, "/subjects"));
    try (OfficialAdmin admin = Clients.newest(nodes.broker(1)).admin()) {
      AtomicReference<PartitionState> state = new AtomicReference<>();
      Eventually.holds(
          () ->
              state.updateAndGet(_ -> admin.describeTopic("_schemas").get(0)).inSync().size() == 3,
          state::get);
      return state.get().leader();
    }
  }

  JsonNode get(int firstNode, String path) {
    return succeed(firstNode, path, HttpRequest.newBuilder());
  }

  JsonNode register(int firstNode, String subject, String schema) {
    String body = JSON.createObjectNode().put("schema", schema).toString();
    return succeed(
        firstNode,
        "/subjects/" + subject + "/versions",
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  /**
   * Retries retriable errors on the same node, and moves to the next node only if the current node
   * is down.
   */
  private JsonNode succeed(int firstNode, String path, HttpRequest.Builder request) {
    AtomicInteger node = new AtomicInteger(firstNode - 1);
    AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
    Eventually.holds(
        () -> {
          URI uri = URI.create(urls().get(node.get() % 3) + path);
          try {
            request.uri(uri).timeout(Duration.ofMinutes(1));
            last.set(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
            return !last.get().body().matches("\\{\"error_code\":(50301|50002),.*");
          } catch (IOException down) {
            node.incrementAndGet();
            return false;
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        },
        () -> last.get() == null ? "no response" : last.get().body());
    assertThat(last.get().statusCode()).as("%s: %s", path, last.get().body()).isEqualTo(200);
    try {
      return JSON.readTree(last.get().body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the nodes, because in a clean shutdown the last node would wait for the lost quorum. */
  @Override
  public void close() throws IOException {
    http.shutdownNow();
    for (int id = 1; id <= 3; id++) {
      if (nodes.process(id).isAlive()) {
        nodes.process(id).kill();
      }
    }
  }
}
