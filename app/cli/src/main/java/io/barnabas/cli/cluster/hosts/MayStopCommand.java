package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.reassign.Disks;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.console.cluster.Racks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas cluster may-stop}. */
@Command(
    name = "may-stop",
    sortOptions = false,
    description = {
      "Say whether a node can be stopped now, while all partitions go on taking writes with acks=all"
          + " and the controllers keep their majority. The exit status is 0 only then.",
      "",
      "It works with Apache Kafka too. It does not check ZooKeeper."
    },
    footer = {
      "",
      "Example:",
      "  barnabas cluster may-stop --bootstrap-server kafka1:9092 --node 2 --wait 600"
    })
public final class MayStopCommand implements Callable<Integer> {
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--node",
      paramLabel = "ID",
      required = true,
      description = "The broker or controller.")
  private int node;

  @Option(names = "--wait", paramLabel = "SECONDS", description = "Wait up to so long for a yes.")
  private int waitSeconds;

  @Option(
      names = "--allow-outage",
      description =
          "Pass over what no waiting would mend, as topics with one replica, or a single controller.")
  private boolean allowsOutage;

  public MayStopCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    long endNs = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      Optional<String> objection = objection(cluster);
      while (objection.isPresent() && System.nanoTime() < endNs) {
        Thread.sleep(LOOK);
        objection = objection(cluster);
      }
      console
          .out()
          .println(
              objection
                  .map(it -> "Do not stop node %d: %s".formatted(node, it))
                  .orElse("Node " + node + " may stop."));
      return objection.isPresent() ? 1 : 0;
    }
  }

  private Optional<String> objection(Cluster cluster) {
    try {
      Health health = Health.of(cluster, List.of());
      Set<Integer> known = new TreeSet<>(health.voters().all());
      new Racks(cluster).brokers().forEach(it -> known.add(it.broker()));
      if (!known.contains(node)) {
        throw new ClientException("there is no node %d; the cluster has %s".formatted(node, known));
      }
      if (health.view().nodes().containsKey(node)) {
        Disks.requireAllVisible(cluster, List.of(node));
      }
      return health.objectionTo(node, cluster, allowsOutage);
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      return Optional.of("the cluster can't be asked: " + e.getMessage());
    }
  }
}
