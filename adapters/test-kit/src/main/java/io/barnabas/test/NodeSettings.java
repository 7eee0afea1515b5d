package io.barnabas.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The startup settings of one node. */
record NodeSettings(int id, int port, Path folder, Map<String, String> values) {
  static final String HOST = "127.0.0.1";

  static final String REGISTRY_PORT = "schema.registry.port";
  static final String PROXY_PORT = "http.port";

  private static final Set<String> RESERVED =
      Set.of(
          "listeners",
          "advertised.listeners",
          "log.dir",
          "log.dirs",
          "process.roles",
          "controller.quorum.voters",
          "controller.listener.names",
          "zookeeper.connect",
          "console.port",
          REGISTRY_PORT,
          PROXY_PORT);

  /** Below the ephemeral range, so that an outgoing connection can't take a stopped node's port. */
  private static final String PORTS = "10000-31999";

  private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,4})-(\\d{1,5})");
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(new Random().nextInt());

  static void requireFree(String name) {
    if (RESERVED.contains(name)) {
      String remedy =
          switch (name) {
            case REGISTRY_PORT -> "use schemaRegistry() or @EmbeddedBarnabas instead";
            case PROXY_PORT -> "ask for httpProxy instead";
            default -> "remove the setting";
          };
      throw new IllegalArgumentException(name + " is chosen by the test kit: " + remedy);
    }
  }

  /**
   * Creates the settings and the directory of each node.
   *
   * @param ports one port per node; 0 picks a free port
   * @param httpPorts the names of the settings that need a free port
   */
  static List<NodeSettings> forCluster(
      int firstId, int[] ports, Path root, Map<String, String> overrides, Set<String> httpPorts) {
    int count = ports.length;
    int[] controllers = IntStream.generate(NodeSettings::freePort).limit(count).toArray();
    String clusterId = randomId();
    List<NodeSettings> nodes = new ArrayList<>();
    for (int id = firstId; id < firstId + count; id++) {
      NodeSettings node =
          new NodeSettings(
              id, portFor(ports[id - firstId]), root.resolve("node-" + id), defaults(count));
      // Use the thread count that the test configures, regardless of the number of cores.
      node.values.put("num.worker.threads", overrides.getOrDefault("num.network.threads", "1"));
      node.values.putAll(overrides);
      httpPorts.forEach(name -> node.values.put(name, "" + freePort()));
      node.values.putAll(
          Map.of(
              "node.id",
              "" + id,
              "log.dirs",
              node.data().toString(),
              "listeners",
              "PLAINTEXT://" + node.address()));
      try {
        Files.createDirectories(node.data());
        if (count > 1) {
          node.joinQuorum(clusterId, firstId, controllers);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      nodes.add(node);
    }
    return nodes;
  }

  private static Map<String, String> defaults(int nodes) {
    String replicas = "" + Math.min(3, nodes);
    Map<String, String> values = new TreeMap<>();
    values.put("console.port", "-1");
    // On some machines localhost is ::1 first.
    values.put("schema.registry.host", HOST);
    values.put("http.host", HOST);
    values.put("group.initial.rebalance.delay.ms", "0");
    values.put("offsets.topic.num.partitions", "1");
    values.put("transaction.state.log.num.partitions", "1");
    values.put("default.replication.factor", replicas);
    values.put("offsets.topic.replication.factor", replicas);
    values.put("transaction.state.log.replication.factor", replicas);
    values.put("transaction.state.log.min.isr", nodes < 3 ? "1" : "2");
    return values;
  }

  private void joinQuorum(String clusterId, int firstId, int[] ports) throws IOException {
    values.put("process.roles", "broker,controller");
    values.put("controller.listener.names", "CONTROLLER");
    values.merge("listeners", ",CONTROLLER://" + HOST + ":" + ports[id - firstId], String::concat);
    values.put(
        "controller.quorum.voters",
        IntStream.range(0, ports.length)
            .mapToObj(i -> (firstId + i) + "@" + HOST + ":" + ports[i])
            .collect(Collectors.joining(",")));
    Files.write(
        data().resolve("meta.properties"),
        List.of(
            "version=1", "cluster.id=" + clusterId, "node.id=" + id, "directory.id=" + randomId()));
  }

  private static String randomId() {
    byte[] bytes = new byte[16];
    ThreadLocalRandom.current().nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private Path data() {
    return folder.resolve("data");
  }

  /** The output of a child process. */
  Path log() {
    return folder.resolve("server.log");
  }

  String address() {
    return HOST + ":" + port;
  }

  /** Returns the URL of the registry or the proxy, if the named port setting is set. */
  Optional<String> url(String portName) {
    return Optional.ofNullable(values.get(portName)).map(it -> "http://" + HOST + ":" + it);
  }

  private static int portFor(int wanted) {
    if (wanted != 0 && !isFree(wanted)) {
      throw new IllegalStateException(
          "port "
              + wanted
              + " is in use, perhaps by a real broker or by the tests of another JVM:"
              + " remove it from the annotation to get a free one");
    }
    return wanted == 0 ? freePort() : wanted;
  }

  @SuppressWarnings("AddressSelection") // the host is a literal
  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(HOST))) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private static int freePort() {
    String ports = System.getProperty("barnabas.test.ports", PORTS);
    Matcher range = RANGE.matcher(ports);
    int first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
    int count = first == 0 ? 0 : Integer.parseInt(range.group(2)) - first + 1;
    if (count < 1 || first + count > 1 << 16) {
      throw new IllegalArgumentException(
          "barnabas.test.ports must be a range such as " + PORTS + ", not " + ports);
    }
    for (int tried = 0; tried < count; tried++) {
      int port = first + Math.floorMod(NEXT_PORT.incrementAndGet(), count);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException("no loopback port of " + ports + " is free");
  }
}
