package io.barnabas.cli.cluster;

import io.barnabas.cli.Console;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.metadata.ClusterView;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas cluster try}. */
@Command(
    name = "try",
    sortOptions = false,
    description = {
      "Start three brokers on this machine, each a process of its own and a controller too, with a"
          + " topic that is on all of them. Say where they listen and who leads what, whenever that"
          + " changes. Ctrl-C stops them and deletes their data."
    },
    footer = {"", "Example:", "  barnabas cluster try"})
final class TryCommand implements Callable<Integer> {
  private static final int BROKERS = 3;
  private static final String TOPIC = "greetings";
  private static final int PARTITIONS = 6;
  private static final long START_SECONDS = 60;
  private static final long LOOK_MS = 100;

  private final Console console;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "9092",
      description = "The port of the first broker; the others have those behind it. Default: 9092.")
  private int port;

  TryCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LocalCluster cluster = LocalCluster.start(BROKERS, port);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::stop, "shutdown"));
    try (Cluster client =
        new Cluster(ClientConfig.of(cluster.addresses(), "barnabas-cluster-try"))) {
      awaitBrokers(cluster, client);
      new TopicAdmin(client).create(NewTopic.of(TOPIC, PARTITIONS, BROKERS));
      explain(cluster);
      report(new LeaderReport(console.out(), cluster, BROKERS), client);
    }
    return 0;
  }

  private static void awaitBrokers(LocalCluster cluster, Cluster client)
      throws IOException, InterruptedException {
    long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (look(client).map(view -> view.nodes().size()).orElse(0) < BROKERS) {
      cluster.requireAlive();
      if (System.nanoTime() > endNs) {
        throw new ClientException("the brokers are not ready after " + START_SECONDS + " s");
      }
      Thread.sleep(LOOK_MS);
    }
  }

  /** Empty while the broker that was asked is down. */
  private static Optional<ClusterView> look(Cluster client) {
    try {
      return Optional.of(client.describeAllTopics());
    } catch (ClientException e) {
      return Optional.empty();
    }
  }

  private void explain(LocalCluster cluster) {
    String address = LocalCluster.HOST + ":" + port;
    PrintStream out = console.out();
    out.println("Three brokers are ready. Try, in another terminal:");
    out.println(
        "  bin/kafka-console-producer.sh --bootstrap-server " + address + " --topic " + TOPIC);
    out.println(
        "  kill -9 "
            + cluster.processOf(2)
            + "   # broker 2, or any other; the rest take over what it leads");
    out.println("Ctrl-C stops them all.");
  }

  private static void report(LeaderReport report, Cluster client) throws InterruptedException {
    while (true) {
      look(client).ifPresent(report::show);
      Thread.sleep(LOOK_MS);
    }
  }
}
