package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Registers on all nodes at once while the leader of {@code _schemas} fails. */
@Timeout(600)
class RegistryFailoverTest {
  private static final String SUBJECT = "shared";

  @TempDir Path folder;
  private final Map<String, JsonNode> acknowledged = new ConcurrentHashMap<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicBoolean isOver = new AtomicBoolean();
  private List<CompletableFuture<Void>> writers = List.of();

  @Test
  void noIdOrVersionIsGivenTwiceWhenTheLeaderIsKilled() throws IOException {
    try (RegistryCluster cluster = new RegistryCluster(folder)) {
      int leader = cluster.awaitReplicated();
      startWriters(cluster);
      awaitMoreWrites();
      cluster.nodes().process(leader).kill();
      awaitMoreWrites();
      verify(cluster);
    }
  }

  @Test
  @Tag("long")
  void norWhenItIsPausedAndTheTopicGrowsBack() throws IOException {
    try (RegistryCluster cluster = new RegistryCluster(folder)) {
      int first = cluster.awaitReplicated();
      try (Cluster client = new Cluster(ClientConfig.of(cluster.bootstrapServers(), "test"))) {
        var one = Map.of(new TopicPartition("_schemas", 0), List.of(first));
        assertThat(new ReassignmentAdmin(client).begin(one)).isEmpty();
      }
      // Restart a node, because a node that is already running does not undo the reassignment.
      int restarted = first % 3 + 1;
      cluster.nodes().process(restarted).kill();
      cluster.nodes().restart(restarted);
      cluster.nodes().process(restarted).awaitReady();
      Eventually.holds(
          () -> hasLogged(cluster, "Growing _schemas from replicas [" + first + "]"),
          () -> "no growth");
      startWriters(cluster);
      for (int round = 0; round < 3; round++) {
        awaitMoreWrites();
        pauseAndAskForWhatItMissed(cluster, cluster.awaitReplicated());
      }
      awaitMoreWrites();
      verify(cluster);
    }
  }

  private static boolean hasLogged(RegistryCluster cluster, String text) {
    try {
      for (int id = 1; id <= 3; id++) {
        var process = cluster.nodes().process(id);
        if (("" + process.stdout() + process.stderr()).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Pauses the leader, and requests a schema registered during the pause. The request waits in the
   * socket, so the node sees it as soon as it resumes.
   */
  private void pauseAndAskForWhatItMissed(RegistryCluster cluster, int leader) throws IOException {
    String pid = Long.toString(cluster.nodes().process(leader).pid());
    URI url = URI.create(cluster.urls().get(leader - 1));
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      assertThat(Command.run("", List.of("kill", "-STOP", pid)).exitCode()).isZero();
      try {
        String request = "GET /schemas/ids/%s HTTP/1.0\r\nHost: localhost\r\n\r\n";
        String id = register(cluster, leader % 3 + 1).get("id").asText();
        socket.getOutputStream().write(request.formatted(id).getBytes(StandardCharsets.UTF_8));
      } finally {
        Command.run("", List.of("kill", "-CONT", pid));
      }
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .containsPattern("^HTTP/1.1 (200|503)");
    }
  }

  private void startWriters(RegistryCluster cluster) {
    writers =
        IntStream.range(0, 6)
            .mapToObj(
                i ->
                    CompletableFuture.runAsync(
                        () -> write(cluster, i % 3 + 1), Thread::startVirtualThread))
            .toList();
  }

  private void write(RegistryCluster cluster, int node) {
    while (!isOver.get()) {
      JsonNode registered = register(cluster, node);
      JsonNode elsewhere =
          cluster.get(
              node % 3 + 1, "/subjects/" + SUBJECT + "/versions/" + registered.get("version"));
      assertThat(elsewhere.get("id")).isEqualTo(registered.get("id"));
    }
  }

  private JsonNode register(RegistryCluster cluster, int node) {
    String schema =
        "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"f%d\",\"type\":\"int\",\"default\":0}]}"
            .formatted(numbers.incrementAndGet());
    JsonNode registered = cluster.register(node, SUBJECT, schema);
    acknowledged.put(schema, registered);
    return registered;
  }

  private void awaitMoreWrites() {
    int before = acknowledged.size();
    for (int more = 1; more <= 15; more++) {
      int wanted = before + more;
      Eventually.holds(
          () -> {
            writers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            return acknowledged.size() >= wanted;
          },
          acknowledged::size);
    }
  }

  private void verify(RegistryCluster cluster) {
    isOver.set(true);
    writers.forEach(CompletableFuture::join);
    JsonNode stored = cluster.get(1, "/schemas");
    assertThat(List.of(cluster.get(2, "/schemas"), cluster.get(3, "/schemas")))
        .containsOnly(stored);
    assertThat(stored).hasSize(acknowledged.size());
    assertThat(stored.findValues("id")).doesNotHaveDuplicates();
    for (JsonNode version : stored) {
      JsonNode told = acknowledged.get(version.get("schema").textValue());
      assertThat(List.of(told.get("id"), told.get("version")))
          .containsExactly(version.get("id"), version.get("version"));
    }
  }

  @AfterEach
  void stopWriters() {
    isOver.set(true);
  }
}
