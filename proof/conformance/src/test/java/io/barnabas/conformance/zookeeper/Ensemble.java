package io.barnabas.conformance.zookeeper;

import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.zookeeper.layout.Json;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs servers of ZooKeeper, each a process. Closing ends them. */
public final class Ensemble implements AutoCloseable {
  static final String CHROOT = "/clusters/kafka";
  static final String MAIN_CLASS = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

  private final Path folder;
  private final int size;
  private final List<String> command;
  private final int firstPort;
  private final Map<Integer, Process> servers = new ConcurrentHashMap<>();
  private final Thread endWithJvm =
      new Thread(() -> servers.values().forEach(Process::destroyForcibly));

  /** Starts the release that comes with Barnabas. */
  public static Ensemble of(Path folder, int size, String... jvmOptions) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(jvmOptions));
    command.addAll(List.of("-cp", ClassPath.ofBroker(), MAIN_CLASS));
    return new Ensemble(folder, size, command);
  }

  /** Starts the servers, and waits for none. */
  Ensemble(Path folder, int size, List<String> command) throws IOException {
    this.folder = folder;
    this.size = size;
    this.command = command;
    this.firstPort = Ports.free(3 * size);
    Runtime.getRuntime().addShutdownHook(endWithJvm);
    for (int id = 1; id <= size; id++) {
      start(id);
    }
  }

  int port(int id) {
    return firstPort + 3 * (id - 1);
  }

  /** With a chroot of two levels. */
  public String address() {
    return IntStream.rangeClosed(1, size)
        .mapToObj(id -> "127.0.0.1:" + port(id))
        .collect(Collectors.joining(",", "", CHROOT));
  }

  /** Starts a server, with more lines for its configuration. */
  void start(int id, String... more) throws IOException {
    Path data = Files.createDirectories(folder.resolve("zookeeper-" + id));
    Files.writeString(data.resolve("myid"), Integer.toString(id));
    List<String> lines =
        new ArrayList<>(
            List.of(
                "dataDir=" + data,
                "clientPort=" + port(id),
                "clientPortAddress=127.0.0.1",
                "tickTime=500",
                "initLimit=40",
                "syncLimit=20",
                "maxSessionTimeout=60000",
                "maxClientCnxns=0",
                "admin.enableServer=false",
                "preAllocSize=1024"));
    lines.addAll(List.of(more));
    for (int other = 1; size > 1 && other <= size; other++) {
      lines.add("server.%d=127.0.0.1:%d:%d".formatted(other, port(other) + 1, port(other) + 2));
    }
    List<String> whole = new ArrayList<>(command);
    whole.add(Files.write(data.resolve("zoo.cfg"), lines).toString());
    servers.put(
        id,
        new ProcessBuilder(whole)
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("output").toFile())
            .start());
  }

  public long pid(int id) {
    return servers.get(id).pid();
  }

  void kill(int id) {
    servers.get(id).destroyForcibly().onExit().join();
  }

  /** Asks as soon as the ensemble answers. */
  <T> T ask(Function<Znodes, T> question) {
    AtomicReference<T> answer = new AtomicReference<>();
    Eventually.holds(
        () -> {
          try (Znodes znodes = Znodes.visit(ZooKeeperSettings.at(address()))) {
            answer.set(question.apply(znodes));
            return true;
          } catch (ZnodeException e) {
            return false;
          }
        },
        () -> "no ZooKeeper answers");
    return answer.get();
  }

  /** A znode's data; empty where it is not there. */
  String text(String path) {
    return ask(it -> it.read(path)).map(Znode::text).orElse("");
  }

  /** The broker that has {@code /controller}; -1 for none. */
  int controller() {
    Json seat = Json.parse("/controller", text("/controller"));
    return seat.has("brokerid") ? seat.number("brokerid") : -1;
  }

  @Override
  public void close() {
    servers.keySet().forEach(this::kill);
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
  }
}
