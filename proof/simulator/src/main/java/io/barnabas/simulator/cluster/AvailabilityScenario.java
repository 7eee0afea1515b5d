package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops nodes one after another, sometimes with a slow disk, and requires that a partition stays
 * available whenever it would in Kafka. Kafka does not fsync, so a slow disk does not affect it and
 * every running replica stays in the ISR.
 */
final class AvailabilityScenario {
  private static final Logger LOG = LoggerFactory.getLogger(AvailabilityScenario.class);
  private static final long MS = 1_000_000;

  /** Longer than a broker needs to detect a slow disk. */
  private static final long SLOW_NS = 8_000 * MS;

  /** Kafka's broker session timeout, which it needs to handle the previous failure. */
  private static final long BETWEEN_STOPS_NS = 9_000 * MS;

  private final SimulatedCluster cluster;
  private final ClusterClients clients;
  private final List<SimulatedPartition> partitions;
  private final Patience patience;
  private final SeededRandomness chance;

  AvailabilityScenario(
      SimulatedCluster cluster,
      ClusterClients clients,
      List<SimulatedPartition> partitions,
      Patience patience) {
    this.cluster = cluster;
    this.clients = clients;
    this.partitions = partitions;
    this.patience = patience;
    this.chance = clients.newChance();
  }

  /** Restores the default timeouts, which other simulations shorten. */
  static Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    List.of(
            "controller.quorum.election.timeout.ms",
            "controller.quorum.election.backoff.max.ms",
            "controller.quorum.fetch.timeout.ms",
            "controller.quorum.request.timeout.ms",
            "broker.session.timeout.ms",
            "broker.heartbeat.interval.ms",
            "leader.imbalance.check.interval.seconds",
            "replica.lag.time.max.ms",
            "replica.fetch.wait.max.ms",
            "replica.socket.timeout.ms")
        .forEach(name -> settings.put(name, ""));
    return settings;
  }

  void run() {
    patience.poll(this::isWhole, () -> "The cluster does not become whole");
    if (chance.chance(500)) {
      ClusterNode slow = anyReplica();
      LOG.info("The disk of {} is slow", slow);
      slow.volume().slowSyncsBy((210 + chance.nextInt(200)) * MS);
      patience.waitFor(() -> false, SLOW_NS);
    }
    for (int left = 1 + chance.nextInt(3); left > 0; left--) {
      stop(chance.chance(700) ? anyReplica() : any(cluster.nodes()));
      patience.waitFor(() -> false, BETWEEN_STOPS_NS);
      partitions.forEach(this::requireAvailable);
    }
    for (ClusterNode node : cluster.nodes()) {
      node.volume().slowSyncsBy(0);
      node.start();
    }
  }

  private boolean isWhole() {
    return partitions.stream().map(SimulatedPartition::image).allMatch(ClusterRun::isWhole);
  }

  private ClusterNode anyReplica() {
    return cluster.broker(any(any(partitions).image().replicas()));
  }

  private <T> T any(List<T> some) {
    return some.get(chance.nextInt(some.size()));
  }

  private void stop(ClusterNode node) {
    boolean isClean = node.isReady() && chance.chance(600);
    LOG.info(isClean ? "{} shuts down" : "{} is killed", node);
    if (isClean) {
      CompletableFuture<Void> stopped = node.stop().toCompletableFuture();
      patience.poll(stopped::isDone, () -> node + " does not stop");
    }
    node.end(false);
  }

  private boolean runs(int node) {
    return cluster.broker(node).isReady();
  }

  private void requireAvailable(SimulatedPartition partition) {
    PartitionImage image = partition.image();
    List<Integer> voters = cluster.controllerIds();
    boolean hasQuorum = 2 * voters.stream().filter(this::runs).count() > voters.size();
    long running = image.replicas().stream().filter(this::runs).count();
    if (hasQuorum && running >= cluster.shape().minInSync()) {
      long end = partition.history().promisedEnd();
      patience.poll(
          () -> partition.history().promisedEnd() > end,
          () -> "Kafka would take writes to %s: %s".formatted(partition, partition.image()));
    }
    boolean hasLeader = image.leader() != PartitionImage.NO_LEADER && runs(image.leader());
    if (hasQuorum ? running > 0 : hasLeader) {
      requireEndOffset(partition);
    }
  }

  /**
   * Accepts OFFSET_NOT_AVAILABLE, which Kafka also returns until a new leader has committed its
   * whole log.
   */
  private void requireEndOffset(SimulatedPartition partition) {
    ClusterClients.Connections connections = clients.newConnections();
    List<ErrorCode> answers = new ArrayList<>();
    for (int tries = 0; tries < 5; tries++) {
      int leader = partition.image().leader();
      if (leader != PartitionImage.NO_LEADER) {
        LeaderWitness.askEnd(
            connections,
            leader,
            partition,
            LeaderWitness.ANY_EPOCH,
            end -> answers.add(ErrorCode.forCode(end.errorCode())));
      }
      if (patience.waitFor(
          () ->
              answers.contains(ErrorCode.NONE) || answers.contains(ErrorCode.OFFSET_NOT_AVAILABLE),
          2_000 * MS)) {
        return;
      }
    }
    throw new Violation(
        "Kafka would serve the end offset of %s, but the answers are %s: %s"
            .formatted(partition, answers, partition.image()));
  }
}
