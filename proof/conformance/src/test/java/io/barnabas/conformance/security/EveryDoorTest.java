package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Layout;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Walks all that a secured node listens on or stores, as a stranger. */
@Tag("long")
@Timeout(900)
class EveryDoorTest {
  private static final String AS_ADMIN = " -F config/security/kcat.conf";

  @TempDir Path folder;
  private Layout node;

  /** Clients, controller, console, metrics, registry, proxy and JMX, in this order. */
  private final int port = Ports.free(7);

  @BeforeEach
  void startWithEverythingOn() throws IOException {
    assumeTrue(Files.exists(Path.of("/usr/bin/kcat")), "kcat is not installed");
    node = Layout.in(folder.resolve("node"), port);
    Files.writeString(
        node.home().resolve("config/server.properties"),
        """
        node.id=1
        process.roles=broker,controller
        listeners=PLAINTEXT://localhost:%d,CONTROLLER://localhost:%d
        controller.listener.names=CONTROLLER
        controller.quorum.bootstrap.servers=localhost:%<d
        console.port=%d
        metrics.port=%d
        schema.registry.port=%d
        http.port=%d
        remote.storage.url=%s
        remote.backup.enable=true
        remote.backup.key=q2Zb1mXw9d8kU4sT7vYc0RrLh3NfPjE6aGiOuWxB5yM=
        """
            .formatted(
                port,
                port + 1,
                port + 2,
                port + 3,
                port + 4,
                port + 5,
                Files.createDirectory(folder.resolve("backup")).toUri()));
    succeeded("bin/barnabas secure localhost");
    succeeded(
        "JMX_PORT=%d KAFKA_OPTS=-Dcom.sun.management.jmxremote bin/kafka-server-start.sh -daemon config/server.properties"
            .formatted(port + 6));
    Eventually.holds(
        () -> status("GET", 3, "/ready").equals("200"), () -> typed("cat logs/kafkaServer.out"));
    succeeded("echo 'card 4111' | kcat -P -t cards -b localhost:" + port + AS_ADMIN);
  }

  @AfterEach
  void stop() throws IOException {
    if (node != null) {
      node.stop();
    }
  }

  private Command typed(String line) {
    try {
      return node.typed(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String succeeded(String line) {
    Command result = typed(line);
    assertThat(result.exitCode()).as("%s\n%s", line, result.errors()).isZero();
    return result.output();
  }

  private String status(String method, int door, String path) {
    return typed(
            "curl -s --noproxy '*' -o /dev/null -w '%%{http_code}' -X %s -H 'Content-Type: application/json' %s localhost:%d%s"
                .formatted(
                    method,
                    method.equals("GET") ? "" : "-d '{\"old\":\"\",\"password\":\"my own now\"}'",
                    port + door,
                    path))
        .output();
  }

  @Test
  void noneLetsAStrangerIn() throws InterruptedException {
    assertPortsAreKnown();
    for (int door : List.of(0, 1)) {
      for (String security :
          List.of(
              "",
              "-X security.protocol=ssl -X enable.ssl.certificate.verification=false",
              AS_ADMIN + " -X sasl.password=guess")) {
        assertThat(
                typed("kcat -L -m 2 -b localhost:%d %s".formatted(port + door, security))
                    .exitCode())
            .isNotZero();
      }
    }
    assertThat(
            List.of(
                status("GET", 2, "/api/topics"),
                status("GET", 2, "/api/audit"),
                status("GET", 2, "/metrics"),
                status("GET", 3, "/metrics"),
                status("GET", 4, "/subjects"),
                status("GET", 5, "/topics"),
                status("POST", 5, "/topics/cards")))
        .containsOnly("401");
    assertThat(status("POST", 2, "/api/password")).isEqualTo("400");
    assertFilesAreClosed();
    assertDeletedRecordsLeaveTheDisk();
  }

  /**
   * JMX has no login, so it must be on loopback. The JVM's local connector takes only this machine.
   */
  private void assertPortsAreKnown() {
    String pid = succeeded("ss -Hltnp sport = :" + port).replaceFirst("(?s).*pid=(\\d+).*", "$1");
    Map<Integer, String> hosts = new TreeMap<>();
    succeeded("ss -Hltunp | grep pid=" + pid + ",")
        .lines()
        .map(it -> it.split(" +", -1)[4])
        .forEach(it -> hosts.put(Integer.parseInt(it.replaceFirst(".*:", "")) - port, it));
    assertThat(hosts.get(6)).contains("127.0.0.1");
    assertThat(hosts.keySet())
        .as("%s", hosts)
        .contains(0, 1, 2, 3, 4, 5, 6)
        .hasSizeLessThanOrEqualTo(8);
  }

  private void assertFilesAreClosed() {
    assertThat(
            succeeded(
                    "find data ../backup logs/server.log logs/audit.log config/server.properties config/security/*"
                        + " -maxdepth 0 -perm /o=rwx")
                .lines())
        .containsExactly("config/security/ca.pem");
  }

  private void assertDeletedRecordsLeaveTheDisk() throws InterruptedException {
    String search = "grep -rl 'card 4111' data";
    assertThat(typed(search).output()).contains(".journal");
    succeeded(
        "bin/kafka-topics.sh --delete --topic cards --command-config config/security/client.properties --bootstrap-server localhost:"
            + port);
    for (int poll = 0; poll < 60 && !typed(search).output().isEmpty(); poll++) {
      Thread.sleep(5_000);
    }
    assertThat(typed(search).output()).isEmpty();
  }
}
