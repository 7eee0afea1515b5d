package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types what guides for Apache Kafka say about ZooKeeper, in a shell, on an unpacked archive. Only
 * ports and folders differ.
 */
@Timeout(400)
@Tag("long")
class ZooKeeperGuideTest {
  private static final String SERVER_PROPERTIES =
      """
      broker.id=%1$d
      delete.topic.enable=true
      num.network.threads=3
      num.io.threads=8
      socket.send.buffer.bytes=102400
      socket.receive.buffer.bytes=102400
      socket.request.max.bytes=104857600
      log.dirs=%2$s/logs-%1$d
      num.partitions=1
      num.recovery.threads.per.data.dir=1
      log.retention.hours=168
      host.name=127.0.0.1
      port=%3$d
      zookeeper.connect=%4$s""";

  @TempDir Path temporary;
  private final int port = Ports.free();
  private final int firstBrokerPort = Ports.free(3);
  private Terminal terminal;

  @BeforeEach
  void unpack() throws IOException, InterruptedException {
    terminal = Terminal.inNewArchive(temporary, Map.of());
  }

  @AfterEach
  void stopAll() {
    terminal.close();
  }

  @Test
  void threeBrokersBelowAChroot() throws IOException {
    String zooKeeper = "localhost:" + port + "/kafka";
    int jmxPort = Ports.free();
    terminal.output("sed -i s/2181/" + port + "/ config/zookeeper.properties");
    startBroker(0, zooKeeper, "JMX_PORT=" + jmxPort);
    terminal.output("bin/zookeeper-server-start.sh -daemon config/zookeeper.properties");
    startBroker(1, zooKeeper, "");
    startBroker(2, zooKeeper, "");
    IntStream.range(0, 3).forEach(this::awaitBroker);

    String topics = "bin/kafka-topics.sh --zookeeper " + zooKeeper;
    assertThat(
            terminal.output(
                topics + " --create --replication-factor 3 --partitions 1 --topic first"))
        .isEqualTo("Created topic first.\n");
    terminal.output(topics + " --alter --topic first --partitions 6");
    terminal.output(
        "echo hello | bin/kafka-console-producer.sh --topic first --broker-list 127.0.0.1:"
            + brokerPort(0));
    assertThat(terminal.output(topics + " --list")).isEqualTo("first\n");
    assertThat(terminal.output(topics + " --describe --topic first"))
        .contains("PartitionCount: 6", "ReplicationFactor: 3");
    assertThat(
            terminal.output(
                "bin/kafka-console-consumer.sh --zookeeper "
                    + zooKeeper
                    + " --topic first --from-beginning --max-messages 1"))
        .isEqualTo("hello\n");
    assertThat(terminal.output("bin/zookeeper-shell.sh " + zooKeeper + " ls /brokers/ids"))
        .contains("[0, 1, 2]");
    assertThat(
            terminal.output(
                "printf 'get /kafka/%s\\n' brokers/ids/0 controller brokers/topics/first/partitions/0/state | bin/zkCli.sh -server localhost:"
                    + port))
        .contains("\"jmx_port\":" + jmxPort, "\"brokerid\":", "\"isr\":[");
    terminal.output(topics + " --delete --topic first");
    assertThat(terminal.typed("bin/kafka-topics.sh --list --zookeeper localhost:" + port).errors())
        .contains("no running broker", "chroot");

    terminal.output(
        "bin/zookeeper-server-stop.sh; while bin/kafka-server-stop.sh; do sleep 0.5; done");
    assertThat(temporary.resolve("logs-0/.kafka_cleanshutdown")).exists();
  }

  private int brokerPort(int id) {
    return firstBrokerPort + id;
  }

  private void startBroker(int id, String zooKeeper, String environment) throws IOException {
    Files.writeString(
        terminal.home().resolve("config/server-" + id + ".properties"),
        SERVER_PROPERTIES.formatted(id, temporary, brokerPort(id), zooKeeper));
    terminal.output(
        "%s LOG_DIR=out-%d bin/kafka-server-start.sh -daemon config/server-%2$d.properties --override console.port=-1"
            .formatted(environment, id));
  }

  private void awaitBroker(int id) {
    terminal.awaitInFile("out-" + id + "/kafkaServer.out", "is ready");
  }
}
