package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SeededRandomness;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes trouble of the network or the disks that passes by itself.
 *
 * @param victims the nodes that have the trouble
 * @param peers for trouble of the network, the nodes at the other end
 * @param rounds how often it happens, with a few calm seconds in between
 */
record Hiccup(Kind kind, Nodes victims, Nodes peers, int durationMs, int rounds) {
  private static final List<Integer> DURATIONS_MS =
      List.of(300, 800, 1_500, 2_100, 3_000, 4_000, 4_800, 6_000, 8_000, 15_000);

  Hiccup(Kind kind, Nodes victims, Nodes peers, int durationMs) {
    this(kind, victims, peers, durationMs, 1);
  }

  /** What happens to a victim. */
  enum Kind {
    /** A firewall forgets its connections. New ones work. */
    FORGOTTEN_CONNECTIONS,
    NOTHING_LEAVES,
    NOTHING_ARRIVES,
    CUT,
    /** A cut, while DNS fails on all machines and for some time longer. */
    CUT_WITHOUT_LOOK_UPS,
    PAUSE,
    /** Its process gets too little CPU, and is paused again and again. */
    STARVATION,
    DISK_STALL,
    /** Each sync takes 300 ms. */
    SLOW_DISK,
    READ_ONLY_DISK
  }

  /** Names nodes by their roles, because two runs of a seed may elect different controllers. */
  enum Nodes {
    ACTIVE_CONTROLLER,
    CONTROLLERS,
    /** One that is not the active controller. */
    ONE_BROKER,
    TWO_BROKERS,
    BROKERS,
    ALL;

    List<ClusterNode> in(SimulatedCluster cluster, ClusterNode active) {
      Stream<ClusterNode> others = cluster.brokers().stream().filter(it -> !it.equals(active));
      return switch (this) {
        case ACTIVE_CONTROLLER -> List.of(active);
        case CONTROLLERS -> cluster.controllerIds().stream().map(cluster::broker).toList();
        case ONE_BROKER -> others.limit(1).toList();
        case TWO_BROKERS -> others.limit(2).toList();
        case BROKERS -> cluster.brokers();
        case ALL -> cluster.nodes();
      };
    }
  }

  /** A disk that fails for good is a hiccup only while it is the only one. */
  static Hiccup any(SeededRandomness chance) {
    Kind kind = any(chance, List.of(Kind.values()));
    List<Nodes> victims =
        kind == Kind.READ_ONLY_DISK
            ? List.of(Nodes.ACTIVE_CONTROLLER, Nodes.ONE_BROKER)
            : List.of(Nodes.values());
    return new Hiccup(
        kind,
        any(chance, victims),
        any(
            chance,
            List.of(
                Nodes.ALL, Nodes.ALL, Nodes.BROKERS, Nodes.CONTROLLERS, Nodes.ACTIVE_CONTROLLER)),
        any(chance, DURATIONS_MS),
        chance.chance(200) ? 3 : 1);
  }

  private static <T> T any(SeededRandomness chance, List<T> some) {
    return some.get(chance.nextInt(some.size()));
  }
}
