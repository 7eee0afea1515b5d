package io.barnabas.test;

import static io.barnabas.test.Clients.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(180)
@Tag("slow")
class LifeCycleTest {
  enum Mode {
    IN_PROCESS,
    CHILD;

    TestCluster.Builder builder() {
      return this == CHILD
          ? TestCluster.builder().javaHome(Clients.JAVA_HOME)
          : TestCluster.builder();
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_registry_and_the_proxy_keep_their_urls_and_data_and_leave_nothing(Mode mode)
      throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (TestCluster cluster =
        mode.builder().schemaRegistry().httpProxy().topic("orders", 1).start()) {
      String versions = cluster.schemaRegistryUrl() + "/subjects/orders-value/versions";
      assertThat(Clients.post(versions, "{\"schema\":\"\\\"string\\\"\"}")).contains("\"id\":1");
      assertThat(send(cluster.bootstrapServers(), "orders", "tea")).isZero();
      cluster.stopNode(1);
      assertNothingLeft(cluster.folder(), before);
      cluster.startNode(1);
      assertThat(Clients.get(versions)).isEqualTo("[1]");
      assertThat(Clients.get(cluster.httpProxyUrl() + "/topics")).contains("orders");
      assertThat(send(cluster.bootstrapServers(), "orders", "milk")).isEqualTo(1);
    }
  }

  @Test
  void a_node_that_awaits_its_quorum_stops(@TempDir Path folder) throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    NodeSettings first =
        NodeSettings.forCluster(1, new int[3], folder, Map.of(), Set.of()).getFirst();
    TestNode node = new TestNode(first, new InProcess());
    node.launch();
    node.stop();
    assertNothingLeft(folder, before);

    node.launch();
    while (!controllerListens(first)) {
      pause();
    }
    node.stop();
    assertNothingLeft(folder, before);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void a_cluster_returns_after_its_nodes_were_stopped_without_a_quorum(Mode mode) throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (TestCluster cluster = mode.builder().nodes(2).topic("orders", 1).start()) {
      assertThat(send(cluster.bootstrapServers(), "orders", "tea")).isZero();
      cluster.stopNode(2);
      assertThatThrownBy(() -> cluster.createTopic("more", 1)).hasMessageContaining("half");
      cluster.stopNode(1);
      cluster.startNode(1);
      assertThatThrownBy(() -> cluster.leaderOf("orders", 0)).hasMessageContaining("no node");
      cluster.stopNode(1);
      assertNothingLeft(cluster.folder(), before);
      cluster.startNode(1);
      cluster.startNode(2);
      assertThat(send(cluster.bootstrapServers(), "orders", "milk")).isEqualTo(1);
    }
  }

  private static void assertNothingLeft(Path folder, Set<Thread> before) throws Exception {
    assertThat(ProcessHandle.current().children()).isEmpty();
    assertThat(openFiles()).noneMatch(file -> file.startsWith(folder));
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeAll(before);
    for (Thread thread : threads) {
      if (thread.getName().matches("(shard|disk|cold|commit|http|schema|barnabas)-.*")) {
        thread.join();
      }
    }
  }

  @SuppressWarnings("AddressSelection") // the host is a literal
  private static boolean controllerListens(NodeSettings node) {
    int port = Integer.parseInt(node.values().get("listeners").replaceAll(".*:", ""));
    try (Socket socket = new Socket(NodeSettings.HOST, port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  private static List<Path> openFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          files.add(Files.readSymbolicLink(descriptor));
        } catch (IOException closed) {
          // The descriptor was closed in the meantime.
        }
      }
    }
    return files;
  }

  @ParameterizedTest
  @EnumSource
  void a_failed_start_gives_its_reason_and_its_warnings(Mode mode) {
    var builder =
        mode.builder()
            .setting("num.partitons", "2")
            .schemaRegistry()
            .httpProxy()
            .setting("http.tls", "true");
    PrintStream original = System.err;
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    System.setErr(new PrintStream(shown, true, UTF_8));
    try {
      assertThatThrownBy(builder::start).hasMessageContainingAll("node 1", "needs a certificate");
    } finally {
      System.setErr(original);
    }
    assertThat(shown.toString(UTF_8)).contains("did you mean num.partitions");
    assertThat(ProcessHandle.current().children()).isEmpty();
  }

  @Test
  @Tag("long")
  void a_child_that_was_killed_starts_again() throws Exception {
    try (TestCluster cluster = Mode.CHILD.builder().topic("orders", 1).start()) {
      assertThat(send(cluster.bootstrapServers(), "orders", "tea")).isZero();
      ProcessHandle child = ProcessHandle.current().children().findFirst().orElseThrow();
      child.destroyForcibly();
      child.onExit().get();
      cluster.startNode(1);
      assertThat(send(cluster.bootstrapServers(), "orders", "milk")).isEqualTo(1);
    }
  }

  @Test
  void an_interrupted_test_still_closes_its_cluster() {
    TestCluster cluster = TestCluster.start();
    Thread.currentThread().interrupt();
    cluster.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(cluster.folder()).doesNotExist();
    assertThatThrownBy(() -> cluster.createTopic("orders", 1)).hasMessageContaining("closed");
    assertThatThrownBy(cluster::schemaRegistryUrl).hasMessageContaining("without schemaRegistry");
  }

  /**
   * Starts a bundled and an installed broker as child processes, then waits for standard input to
   * close.
   */
  static final class Doomed {
    public static void main(String[] arguments) throws IOException {
      Mode.CHILD.builder().start();
      NodeSettings node =
          NodeSettings.forCluster(1, new int[1], TempFolders.create("fake"), Map.of(), Set.of())
              .get(0);
      ChildProcess.installedAt(Path.of(arguments[0])).launch(node).ready().join();
      System.out.println("running");
      System.in.readAllBytes();
    }

    private Doomed() {}
  }

  /** Creates a temporary directory, which triggers the cleanup of abandoned directories. */
  static final class Next {
    public static void main(String[] arguments) throws IOException {
      Files.delete(TempFolders.create("next"));
    }

    private Next() {}
  }

  @Test
  void children_end_with_a_killed_jvm_and_the_next_deletes_its_files(
      @TempDir Path temp, @TempDir Path home) throws Exception {
    Path bin = Files.createDirectory(home.resolve("bin"));
    for (String name : List.of("barnabas", "kafka-server-start.sh")) {
      Files.writeString(bin.resolve(name), "#!/bin/sh\necho Barnabas is ready\nexec sleep 600\n");
      assertThat(bin.resolve(name).toFile().setExecutable(true)).isTrue();
    }
    Process tests = Clients.jvm(temp, Doomed.class.getName(), home.toString()).start();
    List<ProcessHandle> children = List.of();
    try {
      assertThat(tests.inputReader(UTF_8).lines().anyMatch("running"::equals)).isTrue();
      children = tests.descendants().toList();
      assertThat(children).hasSizeGreaterThanOrEqualTo(2);
      assertThat(Clients.jvm(temp, Next.class.getName()).start().waitFor()).isZero();
      assertThat(temp).isDirectoryRecursivelyContaining("glob:**/meta.properties");

      tests.toHandle().destroyForcibly();
      tests.waitFor();
      for (ProcessHandle child : children) {
        awaitEnd(child);
      }
      assertThat(Clients.jvm(temp, Next.class.getName()).start().waitFor()).isZero();
      assertThat(temp).isEmptyDirectory();
    } finally {
      tests.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** In a container nobody may reap an orphan, which then has no command any more. */
  private static void awaitEnd(ProcessHandle orphan) throws Exception {
    while (orphan.info().command().isPresent()) {
      pause();
    }
  }

  private static void pause() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(20);
  }

  static final class Forgetful {
    public static void main(String[] arguments) {
      TestCluster.builder().nodes(2).schemaRegistry().httpProxy().topic("orders", 1).start();
    }

    private Forgetful() {}
  }

  @Test
  void a_main_that_leaves_its_cluster_open_ends_and_leaves_no_files(@TempDir Path temp)
      throws Exception {
    Process main =
        Clients.jvm(temp, Forgetful.class.getName())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(main.waitFor()).isZero();
      assertThat(temp).isDirectoryNotContaining("glob:**/barnabas-kit-*");
    } finally {
      main.destroyForcibly();
    }
  }
}
