package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import java.util.Map;

/**
 * Runs many {@link SessionWitness}es in a cluster with ACLs, quotas and racks. Partitions are
 * mostly idle, because in a busy partition the next record would mask a missed notification.
 */
public final class SessionSimulation implements Simulation {
  private static final long PHASE_NS = 5_000_000_000L;

  /**
   * Stalls are shorter than the usual 200 ms, three of which in a row would push a follower out of
   * the ISR.
   */
  private static final Delays DELAYS = new Delays(20_000, 500_000, 300_000, 5, 50_000_000);

  @Override
  public Outcome run(long seed) {
    SimulatedWorld world = new SimulatedWorld(seed, DELAYS);
    Watch watch = new Watch();
    Patience patience = new Patience(world, watch, 6 * PHASE_NS);
    Mix mix = Mix.of(seed, seed % 2 == 0);
    Map<String, String> settings = mix.settings();
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    settings.put("allow.everyone.if.no.acl.found", "true");
    settings.put("quota.window.num", "2");
    if (seed % 3 > 0) {
      settings.put(
          "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }
    // Use one controller. Several would have to be super users, and all connections here share one
    // principal.
    var shape = new ClusterShape(1, mix.shape().brokers(), false, true, 2);
    var cluster = new SimulatedCluster(world, watch, shape, Flaws.NONE, settings);
    ClusterClients clients = new ClusterClients(world, watch, shape);
    cluster.nodes().forEach(ClusterNode::start);
    patience.poll(
        () -> cluster.nodes().stream().allMatch(ClusterNode::isReady),
        () -> "A node does not start");
    SessionEvents events = new SessionEvents(clients, cluster, mix);
    clients.repeat(150, () -> false, events::causeAny);
    for (ClusterNode broker : cluster.brokers()) {
      for (int maxPauseMs : new int[] {60, 150, 400}) {
        new SessionWitness(clients, cluster, broker.id(), maxPauseMs).withQuota().start();
      }
    }
    try {
      keepFollowersInSync(world, cluster, patience);
      var troubles =
          new Troubles(world, cluster, new QuorumWitness(clients, cluster), mix.troubles());
      var disk =
          new BadDisk(world, cluster, mix.diskFaults().getFirst(), mix.dataDirectories(), () -> {});
      troubles.start();
      disk.start();
      patience.waitFor(() -> false, PHASE_NS);
      disk.end();
      troubles.end();
      patience.waitFor(() -> false, PHASE_NS);
    } catch (Violation e) {
      throw new Violation("At %d ms: %s".formatted(world.nowNs() / 1_000_000, e.getMessage()));
    }
    patience.require(() -> clients.read() > 100, "Too few responses were compared");
    return new Outcome(world.trace().hash(), clients.read() + " responses");
  }

  /**
   * Requires that no follower leaves the ISR. Without faults, that happens only if its fetch
   * session misses an update.
   */
  private static void keepFollowersInSync(
      SimulatedWorld world, SimulatedCluster cluster, Patience patience) {
    long endNs = world.nowNs() + 2 * PHASE_NS;
    for (boolean goesOn = true; goesOn; ) {
      ClusterImage before = cluster.image();
      goesOn =
          patience.waitFor(() -> cluster.image().offset() > before.offset(), endNs - world.nowNs())
              && world.nowNs() < endNs;
      for (TopicImage topic : cluster.image().topics().all()) {
        TopicImage earlier = before.topics().find(topic.id());
        for (int index = 0; earlier != null && index < earlier.partitions().size(); index++) {
          PartitionImage now = topic.partitions().get(index);
          for (int broker : earlier.partitions().get(index).isr()) {
            if (now.replicas().contains(broker) && !now.isr().contains(broker)) {
              throw new Violation(
                  "A fetch session misses records: follower %d has left the ISR of %s-%d"
                      .formatted(broker, topic.name(), index));
            }
          }
        }
      }
    }
  }
}
