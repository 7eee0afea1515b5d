package io.barnabas.cli.cluster;

import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.RandomUuid;
import io.barnabas.cli.windows.JvmCommands;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs a cluster as processes on this machine. Each node is a broker and a controller, so that any
 * of them can be killed. Their data is in a temporary folder.
 */
final class LocalCluster {
  static final String HOST = "127.0.0.1";

  /** One console shows the whole cluster. */
  private static final String CONSOLE_PORT = "8048";

  private static final long STOP_SECONDS = 20;

  private final Path folder;
  private final int firstPort;
  private final List<Integer> controllerPorts;
  private final List<Process> nodes = new ArrayList<>();

  private LocalCluster(Path folder, int firstPort, List<Integer> controllerPorts) {
    this.folder = folder;
    this.firstPort = firstPort;
    this.controllerPorts = controllerPorts;
  }

  /**
   * Starts the processes.
   *
   * @throws ClientException if a port is taken
   */
  static LocalCluster start(int nodes, int firstPort) throws IOException {
    for (int port = firstPort; port < firstPort + nodes; port++) {
      if (!isFree(port)) {
        throw new ClientException(
            "port %s is taken; if a broker runs there, stop it, or choose other ports with --port"
                .formatted(port));
      }
    }
    Path folder = Files.createTempDirectory("barnabas-cluster-");
    LocalCluster cluster = new LocalCluster(folder, firstPort, freePorts(firstPort + nodes, nodes));
    String clusterId = RandomUuid.next().toString();
    for (int id = 1; id <= nodes; id++) {
      cluster.nodes.add(cluster.startNode(id, clusterId));
    }
    return cluster;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral(HOST), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Not the system's choice: that is among those that connections take. */
  private static List<Integer> freePorts(int first, int count) {
    return IntStream.iterate(first, port -> port + 1)
        .filter(LocalCluster::isFree)
        .limit(count)
        .boxed()
        .toList();
  }

  private Process startNode(int id, String clusterId) throws IOException {
    Map<String, String> settings = settings(id);
    LogDirectories directories =
        new LogDirectories(BrokerConfig.parse(settings, HostDefaults.of(1, folder.toString())));
    directories.format(directories.paths(), clusterId);
    List<String> command = new ArrayList<>();
    // Not the installation's file, which may be secured or belong to another cluster.
    command.add(
        Files.writeString(
                folder.resolve("node-" + id + ".properties"),
                "group.initial.rebalance.delay.ms=0\n")
            .toString());
    settings.forEach((name, value) -> command.addAll(List.of("--override", name + "=" + value)));
    return broker(command).redirectErrorStream(true).redirectOutput(output(id).toFile()).start();
  }

  private static ProcessBuilder broker(List<String> arguments) throws IOException {
    Path home = Path.of(System.getProperty("barnabas.home", "."));
    if (JvmCommands.IS_WINDOWS) {
      return JvmCommands.of(home).broker(arguments);
    }
    List<String> command = new ArrayList<>(arguments);
    command.addFirst(home.resolve("bin/kafka-server-start.sh").toString());
    return new ProcessBuilder(command);
  }

  private Map<String, String> settings(int id) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("console.port", id == 1 ? CONSOLE_PORT : "-1");
    settings.put("process.roles", "broker,controller");
    settings.put("node.id", Integer.toString(id));
    settings.put(
        "listeners",
        "PLAINTEXT://%s,CONTROLLER://%s:%d"
            .formatted(addressOf(id), HOST, controllerPorts.get(id - 1)));
    settings.put("log.dirs", folder.resolve("node-" + id).toString());
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put(
        "controller.quorum.voters",
        IntStream.rangeClosed(1, controllerPorts.size())
            .mapToObj(voter -> voter + "@" + HOST + ":" + controllerPorts.get(voter - 1))
            .collect(Collectors.joining(",")));
    return settings;
  }

  private Path output(int id) {
    return folder.resolve("node-" + id + ".out");
  }

  String addressOf(int id) {
    return HOST + ":" + (firstPort + id - 1);
  }

  /** Where clients begin, whichever nodes are there. */
  String addresses() {
    return IntStream.rangeClosed(1, controllerPorts.size())
        .mapToObj(this::addressOf)
        .collect(Collectors.joining(","));
  }

  long processOf(int id) {
    return nodes.get(id - 1).pid();
  }

  /**
   * Makes sure that all nodes still run.
   *
   * @throws ClientException if one has ended
   */
  void requireAlive() throws IOException {
    for (int id = 1; id <= nodes.size(); id++) {
      if (!nodes.get(id - 1).isAlive()) {
        throw new ClientException(
            "broker " + id + " does not start: " + Files.readString(output(id)).strip());
      }
    }
  }

  /** Stops the nodes in order, and deletes their data. */
  void stop() {
    nodes.forEach(Process::destroy);
    try {
      for (Process node : nodes) {
        if (!node.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
          node.destroyForcibly().waitFor();
        }
      }
      new NioVolume().deleteRecursively(folder);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException("The data of the brokers is left in " + folder, e);
    }
  }
}
