package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Python, JavaScript and Java clients evolve their schemas while the registry's leader dies. */
@Tag("long")
@Timeout(1200)
class RegistryClientsTest {
  static final Path SOURCES = Path.of("src/test/resources/registry").toAbsolutePath();
  static final Path INSTALLED = Path.of("target/registry-scripts").toAbsolutePath();
  private static final List<String> TOPICS =
      List.of(
          "python-avro",
          "python-json",
          "python-protobuf",
          "confluent-avro",
          "confluent-json",
          "kafkajs-avro",
          "kafkajs-protobuf",
          "java-avro");

  @TempDir Path folder;

  /** A running client and its output. */
  private record Running(BooleanSupplier isAlive, Supplier<String> output) {
    List<String> registrations() {
      return output.get().lines().filter(line -> line.startsWith("registered ")).toList();
    }
  }

  @Test
  void allWriteEvolveAndReadWhileTheLeaderIsKilled() throws Exception {
    install();
    try (RegistryCluster cluster = new RegistryCluster(folder)) {
      int leader = cluster.awaitReplicated();
      try (OfficialAdmin admin = Clients.newest(cluster.nodes().broker(1)).admin()) {
        TOPICS.forEach(topic -> admin.createTopic(topic, 1, 3, Map.of()));
      }
      JavaClient java = new JavaClient(cluster);
      FutureTask<Void> javaRun =
          new FutureTask<>(
              () -> {
                java.run(folder.resolve("stop"));
                return null;
              });
      try (Job python =
              start(cluster, INSTALLED + "/python/bin/python", SOURCES.resolve("clients.py"));
          Job node = start(cluster, "node", INSTALLED.resolve("clients.mjs"))) {
        List<Running> clients = new ArrayList<>();
        clients.add(new Running(python.process()::isAlive, python::output));
        clients.add(new Running(node.process()::isAlive, node::output));
        // Wait for the scripts first. The Java client starts much faster, and would get hundreds of
        // versions ahead.
        awaitMore(clients, 1);
        Thread.ofPlatform().daemon().start(javaRun);
        clients.add(new Running(() -> !javaRun.isDone(), java::output));

        awaitMore(clients, 12);
        cluster.nodes().process(leader).kill();
        awaitMore(clients, 12);
        cluster.nodes().restart(leader);
        cluster.nodes().process(leader).awaitReady();
        Files.createFile(folder.resolve("stop"));

        javaRun.get();
        python.awaitExit(0);
        node.awaitExit(0);
        verify(cluster, clients);
      } finally {
        javaRun.cancel(true);
      }
    }
  }

  static synchronized void install() throws IOException {
    for (String program : List.of("micromamba", "npm")) {
      assumeTrue(
          Command.run("", List.of("sh", "-c", "command -v " + program)).exitCode() == 0,
          program + " is not installed");
    }
    new Terminal(Files.createDirectories(INSTALLED), Map.of())
        .begin(
            """
            set -e; from='%s'
            cmp -s "$from/environment.yml" environment.yml ||
              micromamba create -y -q -p "$PWD/python" -f "$from/environment.yml"
            cmp -s "$from/package-lock.json" node_modules/installed.json || {
              cp "$from"/package*.json .; npm ci --ignore-scripts --no-audit --no-fund
              cp package-lock.json node_modules/installed.json; }
            cp "$from/environment.yml" "$from"/*.mjs .
            """
                .formatted(SOURCES))
        .awaitExit(0);
  }

  private Job start(RegistryCluster cluster, String program, Path script) {
    return new Terminal(folder, Map.of())
        .begin(
            "exec '%s' '%s' %s %s"
                .formatted(
                    program, script, cluster.bootstrapServers(), String.join(" ", cluster.urls())));
  }

  /**
   * Waits until each client has registered {@code count} more schemas or has exited. The test's
   * timeout catches a hanging client.
   */
  private static void awaitMore(List<Running> clients, int count) throws InterruptedException {
    List<Integer> before = clients.stream().map(it -> it.registrations().size()).toList();
    for (int i = 0; i < clients.size(); i++) {
      Running client = clients.get(i);
      while (client.isAlive().getAsBoolean()
          && client.registrations().size() < before.get(i) + count) {
        LockSupport.parkNanos(100_000_000);
        if (Thread.interrupted()) {
          throw new InterruptedException(client.output().get());
        }
      }
    }
  }

  /** Asserts that each node has exactly the acknowledged schema versions, each with a unique id. */
  private static void verify(RegistryCluster cluster, List<Running> clients) {
    List<String> told = clients.stream().flatMap(it -> it.registrations().stream()).toList();
    assertThat(clients)
        .allSatisfy(it -> assertThat(it.output().get()).containsPattern("read \\d+ rounds"));
    for (int node = 1; node <= 3; node++) {
      JsonNode stored = cluster.get(node, "/schemas");
      assertThat(stored.findValues("id")).doesNotHaveDuplicates();
      assertThat(stored)
          .map(it -> "registered " + it.get("subject").textValue() + " " + it.get("id"))
          .containsExactlyInAnyOrderElementsOf(told);
    }
    System.out.println(told.size() + " versions were registered");
  }
}
