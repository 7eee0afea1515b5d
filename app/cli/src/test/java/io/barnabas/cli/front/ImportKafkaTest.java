package io.barnabas.cli.front;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.endtoend.TestBroker;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A directory of a Kafka that was never used; one with data is looked at by the conformance tests.
 */
class ImportKafkaTest {
  @TempDir private Path data;
  private Path metadata;

  @BeforeEach
  void leaveADirectoryOfKafkas() throws IOException {
    metadata = Files.createDirectory(data.resolve("__cluster_metadata-0"));
    Files.createFile(data.resolve(".kafka_cleanshutdown"));
    properties("version=1\nnode.id=4\ncluster.id=c1\ndirectory.id=AAAAAAAAAAEAAAAAAAAAAg\n");
    quorum("{\"leaderId\":4,\"currentVoters\":[{\"voterId\":4}],\"data_version\":0}");
  }

  private void properties(String text) throws IOException {
    Files.writeString(data.resolve("meta.properties"), text);
  }

  private void quorum(String text) throws IOException {
    Files.writeString(metadata.resolve("quorum-state"), text);
  }

  private List<Path> names() throws IOException {
    try (Stream<Path> paths = Files.walk(data)) {
      return paths.sorted().toList();
    }
  }

  private ToolRun check() {
    return ToolRun.of(BarnabasCommand::create, "import-kafka", "--check", data.toString());
  }

  @Test
  void what_can_be_taken_over_is_told_and_left_alone() throws IOException {
    List<Path> before = names();
    ToolRun run = check();
    assertThat(run.err()).isEmpty();
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .startsWith("Cluster c1, node 4, metadata.version 0, shut down cleanly.")
        .contains("0 topics with 0 partitions", "Nothing was changed", "log.dirs=" + data);
    assertThat(names()).isEqualTo(before);
  }

  @Test
  void what_stands_in_the_way_of_a_node_of_a_cluster_is_listed() throws IOException {
    quorum("{\"leaderId\":5,\"data_version\":1}");
    ToolRun run = check();
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("node 4", "has other nodes", "stands in the way", "metadata.version is below")
        .endsWith("It can't be migrated like this. Nothing was changed." + System.lineSeparator());
  }

  @Test
  void an_unclean_shutdown_is_told() throws IOException {
    Files.delete(data.resolve(".kafka_cleanshutdown"));
    assertThat(check().out()).contains("not shut down cleanly");
  }

  @Test
  void a_running_single_node_is_sent_to_the_take_over(@TempDir Path ours) {
    try (TestBroker broker = TestBroker.start(ours)) {
      ToolRun run =
          ToolRun.of(
              BarnabasCommand::create,
              "import-kafka",
              "--check",
              "--bootstrap-server",
              broker.server());
      assertThat(run.err()).isEmpty();
      assertThat(run.exitCode()).isZero();
      assertThat(run.out()).contains("running: brokers [", "This is a single node");
    }
  }

  @Test
  void a_file_that_no_broker_would_start_with_is_told_before_anybody_is_asked() throws IOException {
    Path file =
        Files.writeString(data.resolve("server.properties"), "authorizer.class.name=my.Own");
    ToolRun run = ToolRun.of(BarnabasCommand::create, "import-kafka", "--check", file.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("my.Own", "line 1");
    assertThat(ToolRun.of(BarnabasCommand::create, "import-kafka", "--check").err())
        .contains("--bootstrap-server");
  }

  private static int unusedPort() throws IOException {
    for (int port = 27_200; ; port++) {
      try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (BindException _) {
        // Try the next port.
      }
    }
  }

  /** Checks a KRaft node's file, at whose listener nothing listens. */
  private ToolRun checkFile(Path folder, String... lines) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("server.properties"),
            """
            process.roles=broker,controller
            node.id=4
            controller.quorum.voters=4@127.0.0.1:27191
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:27191
            """
                    .formatted(unusedPort())
                + String.join("\n", lines));
    return ToolRun.of(BarnabasCommand::create, "import-kafka", "--check", file.toString());
  }

  @Test
  void the_file_of_a_stopped_node_has_its_directories_checked(@TempDir Path other)
      throws IOException {
    List<Path> before = names();
    ToolRun run = checkFile(other, "log.dirs=" + data, "log.message.timestamp.after.max.ms=1");
    assertThat(run.err()).isEmpty();
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .startsWith("Cluster c1, node 4")
        .doesNotContain("--override", "log.message.timestamp.after.max.ms");
    assertThat(checkFile(other, "log.dirs=" + other, "metadata.log.dir=" + data).out())
        .startsWith("Cluster c1, node 4");
    assertThat(checkFile(other, "log.dirs=" + data + ",/none").err())
        .contains("there is no directory /none");
    assertThat(names()).isEqualTo(before);
  }

  @Test
  void a_stopped_node_whose_directories_are_elsewhere_is_not_to_be_started(@TempDir Path other)
      throws IOException {
    ToolRun run = checkFile(other, "log.dirs=/none");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("nothing listens", "/none").doesNotContain("server-start");
    assertThat(checkFile(other).err()).contains("/tmp/kafka-logs").doesNotContain("server-start");
  }

  @Test
  void a_running_broker_is_told() throws IOException {
    try (FileChannel file =
            FileChannel.open(
                data.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = file.lock()) {
      assertThat(lock.isValid()).isTrue();
      assertThat(checkFile(data, "log.dirs=" + data).err()).contains("nothing listens");
      assertThat(check().err())
          .contains(data + " is in use by a broker: stop it first", "--bootstrap-server");
    }
  }

  @Test
  void directories_that_are_none_of_kafkas_are_told() throws IOException {
    Files.delete(metadata.resolve("quorum-state"));
    assertThat(check().err()).contains("there is nothing to take over");
    properties("version=0\nbroker.id=4\n");
    assertThat(check().err()).contains(data.toString(), "ZooKeeper");
    Files.delete(data.resolve("meta.properties"));
    assertThat(check().err()).contains("has no meta.properties");
    assertThat(ToolRun.of(BarnabasCommand::create, "import-kafka", "--check", "/none").err())
        .contains("there is no directory /none");
  }

  @Test
  void the_take_over_itself_is_the_brokers() {
    ToolRun run = ToolRun.of(BarnabasCommand::create, "import-kafka", data.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("--check", "kafka-server-start.sh");
  }
}
