package io.barnabas.simulator.cluster;

import io.barnabas.config.PropertiesText;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Says which nodes a cluster has, and how they are set up. The brokers' ids begin with 1.
 *
 * @param isCombined whether controllers share their processes with brokers
 * @param hasFixedVoters whether the configuration names the voters; else the log does
 * @param minInSync {@code min.insync.replicas}
 * @param site tells the clusters of one world apart, from 0
 */
public record ClusterShape(
    int controllers,
    int brokers,
    boolean isCombined,
    boolean hasFixedVoters,
    int minInSync,
    int site) {
  private static final int PORTS_OF_SITE = 2_000;
  private static final int FIRST_CONTROLLER_APART = 101;
  private static final String BYPASS_BYTES = "log.journal.bypass.bytes";

  /** Short times, so that much happens in few seconds. */
  private static final Map<String, String> COMMON =
      PropertiesText.parse(
          """
    controller.quorum.election.timeout.ms=200
    controller.quorum.election.backoff.max.ms=100
    controller.quorum.fetch.timeout.ms=500
    controller.quorum.request.timeout.ms=500
    metadata.log.max.record.bytes.between.snapshots=2000
    broker.session.timeout.ms=400
    broker.heartbeat.interval.ms=100
    leader.imbalance.check.interval.seconds=1
    replica.lag.time.max.ms=300
    replica.fetch.wait.max.ms=100
    replica.socket.timeout.ms=400
    log.flush.offset.checkpoint.interval.ms=200
    log.journal.file.bytes=1048576
    log.journal.files=2
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=3
    transaction.state.log.num.partitions=1
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    group.initial.rebalance.delay.ms=0
    group.min.session.timeout.ms=100
    group.consumer.min.heartbeat.interval.ms=100
    group.consumer.heartbeat.interval.ms=300
    group.consumer.min.session.timeout.ms=100
    group.consumer.session.timeout.ms=1500
    """,
          List.of());

  ClusterShape(
      int controllers, int brokers, boolean isCombined, boolean hasFixedVoters, int minInSync) {
    this(controllers, brokers, isCombined, hasFixedVoters, minInSync, 0);
  }

  /** Settings for {@link SimulatedCluster} that restore the product's defaults. */
  static Map<String, String> productDefaults() {
    Map<String, String> settings = new HashMap<>();
    COMMON.keySet().forEach(name -> settings.put(name, ""));
    settings.put(BYPASS_BYTES, "");
    return settings;
  }

  ClusterShape at(int otherSite) {
    return new ClusterShape(controllers, brokers, isCombined, hasFixedVoters, minInSync, otherSite);
  }

  /** One to five controllers, and three to seven brokers. */
  static ClusterShape of(long seed) {
    SeededRandomness chance = new SeededRandomness(seed);
    return new ClusterShape(
        1 + chance.nextInt(5),
        3 + chance.nextInt(5),
        chance.chance(500),
        chance.chance(250),
        1 + chance.nextInt(2));
  }

  List<Integer> firstVoters() {
    int first = isCombined ? 1 : Math.max(FIRST_CONTROLLER_APART, brokers + 1);
    return IntStream.range(first, first + controllers).boxed().toList();
  }

  boolean isBroker(int id) {
    return id <= brokers;
  }

  boolean isController(int id) {
    return !isBroker(id) || firstVoters().contains(id);
  }

  /**
   * Whether the cluster promises to outlive the loss of a node's disk. A record must be on two
   * disks for that. A voter must leave a majority behind, which can tell it from its successor.
   */
  boolean canLoseDiskOf(int id) {
    return (!isBroker(id) || minInSync > 1)
        && (!isController(id) || (controllers >= 3 && !hasFixedVoters));
  }

  int brokerPort(int id) {
    return 9_000 + site * PORTS_OF_SITE + id;
  }

  int controllerPort(int id) {
    return 10_000 + site * PORTS_OF_SITE + id;
  }

  Map<String, String> properties(int id) {
    Map<String, String> listenerByRole = new TreeMap<>();
    if (isBroker(id)) {
      listenerByRole.put("broker", "PLAINTEXT://127.0.0.1:" + brokerPort(id));
    }
    if (isController(id)) {
      listenerByRole.put("controller", "CONTROLLER://127.0.0.1:" + controllerPort(id));
    }
    Map<String, String> properties = new HashMap<>(COMMON);
    properties.put("controller.listener.names", "CONTROLLER");
    properties.put("node.id", Integer.toString(id));
    properties.put("process.roles", String.join(",", listenerByRole.keySet()));
    properties.put("listeners", String.join(",", listenerByRole.values()));
    if ((id + controllers) % 2 == 0) {
      properties.put(BYPASS_BYTES, id % 3 == 0 ? "1" : "200");
    }
    properties.put("min.insync.replicas", Integer.toString(minInSync));
    properties.put(
        "controller.quorum.auto.join.enable",
        Boolean.toString(isController(id) && !hasFixedVoters));
    properties.put(
        hasFixedVoters ? "controller.quorum.voters" : "controller.quorum.bootstrap.servers",
        firstVoters().stream().map(this::entryOf).collect(Collectors.joining(",")));
    return properties;
  }

  private String clusterId() {
    return site == 0 ? "simulated" : "simulated" + site;
  }

  private String entryOf(int voter) {
    return (hasFixedVoters ? voter + "@" : "") + "127.0.0.1:" + controllerPort(voter);
  }

  /**
   * Prepares the disk of one of the first voters, as {@code kafka-storage.sh format} or a restore
   * does.
   */
  void format(int id, SimulatedVolume volume, @Nullable ClusterImage restored) {
    writeOwner(
        volume, restored == null ? clusterId() : restored.clusterId(), id, firstDirectoryOf(id));
    try {
      Path folder = volume.root().resolve("__cluster_metadata-0");
      var voters =
          new InitialVoters(
              "CONTROLLER",
              hasFixedVoters ? List.of() : firstVoters().stream().map(this::voter).toList());
      if (restored != null) {
        volume.createDirectoriesDurably(folder);
        voters.writeAgreed(volume, folder, restored, 1);
        voters.writeElection(volume, folder, 1);
      } else if (!hasFixedVoters) {
        voters.write(volume, folder, List.of());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prepares the replacement of a lost metadata directory, which gets another id. */
  void formatAgain(int id, SimulatedVolume volume) {
    writeOwner(volume, clusterId(), id, new Uuid(id, -id));
  }

  private static void writeOwner(SimulatedVolume volume, String cluster, int id, Uuid directory) {
    String owner =
        "version=1\ncluster.id=%s\nnode.id=%d\ndirectory.id=%s\n".formatted(cluster, id, directory);
    try {
      volume.replace(
          volume.root().resolve("meta.properties"), StandardCharsets.UTF_8.encode(owner));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private InitialVoters.Voter voter(int id) {
    return new InitialVoters.Voter(
        id,
        firstDirectoryOf(id),
        InetSocketAddress.createUnresolved("127.0.0.1", controllerPort(id)));
  }

  static Uuid firstDirectoryOf(int voter) {
    return new Uuid(voter, voter);
  }
}
