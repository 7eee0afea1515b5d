package io.barnabas.conformance.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the image's entry point with each Compose service's environment. Free loopback ports replace
 * the Compose network.
 */
@Timeout(300)
class ComposeFilesTest {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern VARIABLE = Pattern.compile("(?m)^ +([A-Z_]+): (.*)$");
  private static final Pattern ADDRESS = Pattern.compile("(?<=//|@)([\\w-]*):(\\d+)");

  @TempDir Path folder;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Process> nodes = new TreeMap<>();

  @AfterEach
  void down() {
    nodes.values().forEach(node -> node.destroyForcibly().onExit().join());
  }

  private int port(String address) {
    return ports.computeIfAbsent(address, _ -> Ports.free());
  }

  private void up(String file) throws Exception {
    for (String service :
        Files.readString(CHECKOUT.resolve("examples/compose/" + file))
            .split("\n  (?=kafka-)", -1)) {
      if (service.contains("environment:")) {
        start(service.substring(0, service.indexOf(':')), service);
      }
    }
    for (String name : nodes.keySet()) {
      await(name, "/ready", 200);
    }
  }

  private void start(String name, String service) throws IOException {
    ProcessBuilder entry = new ProcessBuilder(CHECKOUT + "/bin/container-entrypoint");
    VARIABLE
        .matcher(service)
        .results()
        .forEach(it -> entry.environment().put(it.group(1), onLoopback(name, it.group(2))));
    entry
        .environment()
        .putAll(
            Map.of(
                "KAFKA_LOG_DIRS",
                folder.resolve(name).toString(),
                "KAFKA_CONSOLE_PORT",
                Integer.toString(port(name + ":8048")),
                "TMPDIR",
                folder.toString(),
                "KAFKA_OPTS",
                "-XX:TieredStopAtLevel=1"));
    nodes.put(
        name,
        entry
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".out").toFile())
            .start());
  }

  private String onLoopback(String name, String value) {
    return ADDRESS
        .matcher(value)
        .replaceAll(
            it ->
                "127.0.0.1:"
                    + port(
                        switch (it.group(1)) {
                          case "" -> name + it.group();
                          case "localhost" -> name + ":9092";
                          default -> it.group();
                        }));
  }

  /**
   * Polls a probe as a container engine does. Only the test's timeout limits the wait, because up
   * to six JVMs start at once.
   */
  private void await(String name, String path, int status) throws InterruptedException {
    while (probe(name, path) != status) {
      assertThat(nodes.get(name).waitFor(200, TimeUnit.MILLISECONDS))
          .as(() -> "ended: " + Assertions.contentOf(folder.resolve(name + ".out").toFile()))
          .isFalse();
    }
  }

  private int probe(String name, String path) {
    try {
      return ((HttpURLConnection)
              URI.create("http://127.0.0.1:" + port(name + ":8048") + path)
                  .toURL()
                  .openConnection())
          .getResponseCode();
    } catch (IOException notYet) {
      return 0;
    }
  }

  private long produce() throws Exception {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", "127.0.0.1:" + port("kafka-1:9092")),
            new StringSerializer(),
            new StringSerializer())) {
      return producer.send(new ProducerRecord<>("letters", "hello")).get().offset();
    }
  }

  @Tag("long")
  @Test
  void oneNodeKeepsItsDataOverARestart() throws Exception {
    up("one-node.yaml");
    assertThat(produce()).isZero();
    nodes.get("kafka-1").destroy();
    nodes.get("kafka-1").waitFor();
    up("one-node.yaml");
    assertThat(produce()).isOne();
  }

  @Tag("long")
  @Test
  void threeNodesSurviveOneAndTheLastIsAliveButNotReady() throws Exception {
    up("three-nodes.yaml");
    assertThat(produce()).isZero();
    nodes.get("kafka-3").destroyForcibly().waitFor();
    assertThat(produce()).isOne();
    nodes.get("kafka-2").destroyForcibly().waitFor();
    await("kafka-1", "/ready", 503);
    assertThat(probe("kafka-1", "/health")).isEqualTo(200);
  }
}
