package io.barnabas.cli.cluster.hosts;

import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.quorum.Voters;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.config.BalancerConfig;
import io.barnabas.console.cluster.Racks;
import io.barnabas.metadata.image.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Asks the controller's balancer to drain brokers, and waits until they are empty. */
@Command(
    name = "drain",
    sortOptions = false,
    description = {
      "Have the controller move all replicas off some brokers, and wait until they may be stopped. Needs balancer.enable=true."
    },
    footer = {
      "",
      "Example:",
      "  barnabas cluster drain --bootstrap-server localhost:9092 --broker 4"
    })
public final class DrainCommand implements Callable<Integer> {
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--broker", paramLabel = "ID", split = ",", description = "The brokers to drain.")
  private @Nullable List<Integer> brokers;

  @Option(
      names = "--keep",
      paramLabel = "ID",
      split = ",",
      description =
          "Drain all brokers but these, and unregister those that are drained and stopped.")
  private @Nullable List<Integer> kept;

  @Option(names = "--cancel", description = "End all drains; the brokers get their share again.")
  private boolean cancel;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Fail after so long; the drain continues. Default: no limit.")
  private int timeoutSeconds = Integer.MAX_VALUE;

  public DrainCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    refuse(
        Stream.of(brokers != null, kept != null, cancel).filter(it -> it).count() != 1,
        "give one of --broker, --keep and --cancel");
    refuse(timeoutSeconds < 0, "--timeout must be 0 or more");
    try (Cluster cluster = connection.cluster()) {
      cluster.refresh();
      Set<Integer> before = patiently(cluster, new Racks(cluster)::draining);
      Set<Integer> wanted = patiently(cluster, () -> wanted(cluster, before));
      if (brokers != null || !wanted.equals(before)) {
        store(cluster, wanted);
      }
      List<Departure> departures =
          wanted.stream().map(id -> new Departure(cluster, id, console.out())).toList();
      await(cluster, departures, brokers != null ? Set.copyOf(brokers) : wanted);

      for (Departure it : departures) {
        boolean isGone = kept != null && before.contains(it.broker()) && !it.isInService();
        console
            .out()
            .println(
                isGone
                    ? patiently(cluster, it::unregister)
                    : "Broker " + it.broker() + " is empty and may be stopped.");
      }
    }
    return 0;
  }

  /**
   * Checks that the brokers are still marked as draining, since only then do they stay empty.
   * Retries, because the responding broker's metadata may be stale.
   */
  private static void requireDraining(Cluster cluster, Set<Integer> ids)
      throws InterruptedException {
    for (int looks = 10;
        !patiently(cluster, new Racks(cluster)::draining).containsAll(ids);
        looks--) {
      if (looks == 0) {
        throw new ClientException("the drain of " + ids + " was cancelled meanwhile");
      }
      Thread.sleep(LOOK);
    }
  }

  private Set<Integer> wanted(Cluster cluster, Set<Integer> before) {
    Set<Integer> wanted = new TreeSet<>(cancel ? Set.of() : before);
    if (brokers != null) {
      wanted.addAll(brokers);
    } else if (kept != null) {
      wanted.addAll(Departure.registered(cluster));
      kept.forEach(wanted::remove);
      if (!wanted.isEmpty()) {
        requireNoVoter(cluster, wanted);
      }
    }
    return wanted;
  }

  /**
   * Rejects draining a voter. A caller of --keep stops all other nodes without checking them, which
   * could lose the quorum.
   */
  private static void requireNoVoter(Cluster cluster, Set<Integer> leaving) {
    List<Integer> voters =
        Voters.ofControllers(cluster).all().stream().filter(leaving::contains).toList();
    if (!voters.isEmpty()) {
      throw new ClientException(
          "nodes "
              + voters
              + " are voters of the controller quorum: keep them, or use barnabas cluster leave");
    }
  }

  /** Uses APPEND for --broker, so that a drain started concurrently is not overwritten. */
  private void store(Cluster cluster, Set<Integer> wanted) {
    var ids = ClusterState.DRAINING.format().writer();
    ConfigChange change =
        brokers != null
            ? new ConfigChange(
                BalancerConfig.DRAIN, ConfigChange.Operation.APPEND, ids.apply(Set.copyOf(brokers)))
            : wanted.isEmpty()
                ? ConfigChange.delete(BalancerConfig.DRAIN)
                : ConfigChange.set(BalancerConfig.DRAIN, ids.apply(wanted));
    new ConfigAdmin(cluster).alter(ALL_BROKERS, List.of(change));
  }

  private void await(Cluster cluster, List<Departure> departures, Set<Integer> own)
      throws InterruptedException {
    if (departures.isEmpty()) {
      console.out().println("No broker is draining.");
      return;
    }
    long startNs = System.nanoTime();
    for (long told = -1; told != 0; ) {
      Thread.sleep(LOOK);
      long left =
          patiently(cluster, () -> departures.stream().mapToLong(Departure::replicasLeft).sum());
      requireDraining(cluster, own);
      if (left != told) {
        console.out().println("Replicas left to move: " + left);
        console.out().flush();
        told = left;
      }
      if (left > 0 && Duration.ofNanos(System.nanoTime() - startNs).toSeconds() >= timeoutSeconds) {
        throw new ClientException(
            "not empty after %d s. The drain continues; see kafka-reassign-partitions.sh --list and the active controller's log"
                .formatted(timeoutSeconds));
      }
    }
  }
}
