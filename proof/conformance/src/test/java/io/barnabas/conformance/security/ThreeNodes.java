package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Layout;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Three unpacked archives that form a cluster without security, each with a console. */
final class ThreeNodes implements AutoCloseable {
  static final List<Integer> ALL = List.of(0, 1, 2);

  private final List<Layout> homes = new ArrayList<>();

  /** Five for each node: clients, controller, probes, console and registry. */
  private final int firstPort = Ports.free(15);

  ThreeNodes(Path folder) throws IOException {
    for (int id : ALL) {
      Layout node = Layout.in(folder.resolve("node-" + id), port(id));
      homes.add(node);
      Files.writeString(
          node.home().resolve("config/server.properties"),
          """
          node.id=%d
          process.roles=broker,controller
          listeners=PLAINTEXT://localhost:%d,CONTROLLER://localhost:%d
          controller.listener.names=CONTROLLER
          controller.quorum.bootstrap.servers=localhost:%d
          controller.quorum.auto.join.enable=true
          metrics.port=%d
          console.port=%d
          schema.registry.port=%d
          offsets.topic.num.partitions=1
          """
              .formatted(
                  id,
                  port(id),
                  port(id) + 1,
                  port(0) + 1,
                  port(id) + 2,
                  port(id) + 3,
                  port(id) + 4));
    }
  }

  int port(int id) {
    return firstPort + 5 * id;
  }

  String console(int id) {
    return "http://localhost:" + (port(id) + 3);
  }

  String servers() {
    return "localhost:%d,localhost:%d,localhost:%d".formatted(port(0), port(1), port(2));
  }

  Path home(int id) {
    return homes.get(id).home();
  }

  /** Runs a line in a node's folder; SERVERS stands for all brokers. */
  Command typed(int id, String line) {
    try {
      return homes.get(id).typed(line.replace("SERVERS", servers()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String succeeded(int id, String line) {
    Command result = typed(id, line);
    assertThat(result.exitCode()).as("%s\n%s%s", line, result.output(), result.errors()).isZero();
    return result.output();
  }

  void start() {
    ALL.forEach(this::start);
    String quorum =
        "bin/kafka-metadata-quorum.sh --bootstrap-server SERVERS describe --replication";
    Eventually.holds(
        () -> typed(0, quorum).output().split("Follower", -1).length == 3, () -> typed(0, quorum));
  }

  private void start(int id) {
    succeeded(id, "bin/kafka-server-start.sh -daemon config/server.properties");
    String probe = "curl -sS --noproxy '*' localhost:%d/ready/in-sync".formatted(port(id) + 2);
    Eventually.holds(
        () -> typed(id, probe).output().equals("ok\n"),
        () -> typed(id, probe + "; tail -n 30 logs/server.log"));
  }

  void restart(int id) {
    stop(id);
    start(id);
  }

  private void stop(int id) {
    typed(id, "while bin/kafka-server-stop.sh; do sleep 0.1; done");
  }

  /** Copies a file or folder of the first node's config to the others. */
  void share(String name) {
    String parent = Path.of("config", name).getParent().toString();
    succeeded(0, "for n in 1 2; do cp -R config/%s ../node-$n/%s/; done".formatted(name, parent));
  }

  @Override
  public void close() {
    ALL.parallelStream().forEach(this::stop);
  }
}
