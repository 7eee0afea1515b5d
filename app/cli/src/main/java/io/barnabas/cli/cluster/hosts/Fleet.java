package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.Cluster;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks at, starts and stops the nodes that a file names, and tells of each step.
 *
 * @param clients makes a client that begins with any of some nodes
 * @param patience how long any one step is waited for
 */
record Fleet(
    HostsFile hosts,
    Ssh ssh,
    Function<List<Installation>, Cluster> clients,
    Duration patience,
    PrintStream out) {
  AtOnce<Installation> look() {
    return AtOnce.ask(hosts.read(), host -> Installation.on(host, ssh));
  }

  Cluster client(List<Installation> nodes) {
    return clients.apply(nodes);
  }

  /**
   * Starts ZooKeeper first. Controllers need each other to become ready, so none waits its turn.
   */
  void start(List<Installation> nodes) {
    nodes.forEach(Installation::config);
    order(
        "start",
        Server.ZOOKEEPER,
        "runs",
        nodes.stream().filter(node -> node.host().hasZooKeeper()));
    order("start", Server.BARNABAS, "runs", nodes.stream());
  }

  /** Stops controllers and ZooKeeper last: a broker needs them to end in order. */
  void stop(List<Installation> nodes) {
    order(
        "stop", Server.BARNABAS, "is stopped", nodes.stream().filter(node -> !node.isController()));
    order("stop", Server.BARNABAS, "is stopped", nodes.stream().filter(Installation::isController));
    order(
        "stop",
        Server.ZOOKEEPER,
        "is stopped",
        nodes.stream().filter(node -> node.host().hasZooKeeper()));
  }

  private void order(String action, Server server, String done, Stream<Installation> nodes) {
    AtOnce.run(
        nodes.map(Installation::host).toList(),
        host -> {
          ssh.run(host, action, server.script, Long.toString(patience.toSeconds()));
          say(host, server.title + " " + done);
        });
  }

  void say(Host host, String news) {
    say(host.name() + ": " + news);
  }

  void say(String line) {
    out.println(line);
    out.flush();
  }
}
