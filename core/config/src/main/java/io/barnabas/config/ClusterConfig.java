package io.barnabas.config;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** This process's part in its cluster, and the way to the controller. */
public final class ClusterConfig {
  private static final String VOTERS = "controller.quorum.voters";
  private static final String BOOTSTRAP = "controller.quorum.bootstrap.servers";
  private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
  private static final String IMBALANCE = "leader.imbalance.per.broker.percentage";
  private static final List<String> TIMINGS =
      List.of(
          "controller.quorum.election.backoff.max.ms",
          "controller.quorum.election.timeout.ms",
          "controller.quorum.fetch.max.bytes",
          "controller.quorum.fetch.snapshot.max.bytes",
          "controller.quorum.fetch.timeout.ms",
          "controller.quorum.request.timeout.ms",
          "controller.quorum.retry.backoff.ms");
  private static final Pattern VOTER = Pattern.compile("(\\d+)@(.+)");
  private static final Pattern ADDRESS =
      Pattern.compile("(?:[\\w.-]*://)?\\[?([^\\[\\]]+)\\]?:(\\d{1,5})");

  private final ConfigValues values;
  private final boolean setsImbalance;
  private final List<String> roles;
  private final Map<Integer, InetSocketAddress> voters;
  private final List<InetSocketAddress> controllers;
  private final Optional<ZooKeeperSettings> zooKeeper;

  /**
   * @throws InvalidConfigException where the configs do not agree
   */
  ClusterConfig(ConfigLayers layers, ConfigValues values, int nodeId) {
    this.values = values;
    this.setsImbalance = layers.text(IMBALANCE) != null;
    this.roles = values.listOf("process.roles");
    this.zooKeeper =
        Optional.ofNullable((String) values.find("zookeeper.connect"))
            .filter(
                it -> !it.isEmpty() && (layers.text("process.roles") == null || roles.isEmpty()))
            .map(this::zooKeeperAt);
    this.voters = parseVoters();
    this.controllers = findControllers();
    if (!voters.isEmpty() && zooKeeper.isEmpty()) {
      checkVoters(nodeId);
    }
  }

  public boolean isBroker() {
    return isBroker(values);
  }

  /** A process without roles has both. */
  static boolean isBroker(ConfigValues values) {
    List<String> roles = values.listOf("process.roles");
    return roles.isEmpty() || roles.contains("broker");
  }

  /** Whether a controller is in this process. */
  public boolean isController() {
    return roles.contains("controller") || roles.isEmpty();
  }

  /** Where controllers listen as far as the configuration names them, not looked up yet. */
  public List<InetSocketAddress> controllers() {
    return controllers;
  }

  private Map<Integer, InetSocketAddress> parseVoters() {
    Map<Integer, InetSocketAddress> parsed = new TreeMap<>();
    for (String voter : values.listOf(VOTERS)) {
      Matcher matcher = VOTER.matcher(voter);
      if (!matcher.matches()) {
        throw new InvalidConfigException(VOTERS + " has the form id@host:port, not " + voter);
      }
      parsed.put(Integer.valueOf(matcher.group(1)), address(matcher.group(2)));
    }
    return parsed;
  }

  private List<InetSocketAddress> findControllers() {
    List<InetSocketAddress> addresses = new ArrayList<>(voters.values());
    values.listOf(BOOTSTRAP).forEach(text -> addresses.add(address(text)));
    if (addresses.isEmpty() && !isController()) {
      throw new InvalidConfigException(
          "A process whose only role is broker needs "
              + BOOTSTRAP
              + ", the host:port at which the controller listens");
    }
    return List.copyOf(addresses);
  }

  private void checkVoters(int nodeId) {
    boolean isAmongThem = voters.containsKey(nodeId);
    String ids = voters.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
    String named = voters.size() == 1 ? "node " + ids : "nodes " + ids;
    if (isController() && !isAmongThem) {
      throw new InvalidConfigException(
          "This node is a controller, but %s names %s and node.id is %d"
              .formatted(VOTERS, named, nodeId));
    }
    if (!isController() && isAmongThem) {
      throw new InvalidConfigException(
          "Node %d is a controller by %s, so this broker needs another node.id"
              .formatted(nodeId, VOTERS));
    }
  }

  /**
   * Whether the log of the metadata is one that controllers agree on, be it a single one for now.
   */
  public boolean isQuorum() {
    boolean isForOthers = !listenerNames().isEmpty() && !(controllers.isEmpty() && roles.isEmpty());
    return zooKeeper.isEmpty() && (isForOthers || !isBroker() || !isController());
  }

  /** Each of several controllers would otherwise acknowledge writes as a cluster of its own. */
  void checkNotAloneByOversight() {
    if (isAlone() && (voters.size() > 1 || values.listOf(BOOTSTRAP).size() > 1)) {
      throw new InvalidConfigException(
          "%s names several controllers, but controller.listener.names is not set"
              .formatted(voters.size() > 1 ? VOTERS : BOOTSTRAP));
    }
  }

  /** Whether the node is a cluster by itself. */
  public boolean isAlone() {
    return zooKeeper.isEmpty() && !isQuorum();
  }

  /**
   * The ensemble that keeps the metadata. As in Kafka, a node with {@code process.roles} has none.
   */
  public Optional<ZooKeeperSettings> zooKeeper() {
    return zooKeeper;
  }

  /** The hosts of ZooKeeper and of the controllers, unless they are loopback. */
  public List<String> remoteHosts() {
    return Listeners.remoteHosts(values, "zookeeper.connect", VOTERS, BOOTSTRAP);
  }

  /** How this node would reach an ensemble at an address. */
  public ZooKeeperSettings zooKeeperAt(String connect) {
    return ZooKeeperSettings.of(connect, values);
  }

  /** The id above which ZooKeeper numbers brokers that have none; empty where it does not. */
  public Optional<Integer> lastReservedId() {
    return zooKeeper
        .filter(_ -> values.booleanOf("broker.id.generation.enable"))
        .map(_ -> values.intOf("reserved.broker.max.id"));
  }

  /** Whether the configuration names the voters for good; else the log does. */
  public boolean hasFixedVoters() {
    return !voters.isEmpty();
  }

  private List<String> listenerNames() {
    return values.listOf("controller.listener.names");
  }

  /** What the node needs to take part in a quorum of controllers. */
  public QuorumSettings quorum() {
    Map<String, Integer> timings = new HashMap<>();
    TIMINGS.forEach(name -> timings.put(name, values.intOf(name)));
    return new QuorumSettings(
        isController(),
        listenerNames().stream().findFirst().orElse("CONTROLLER").toUpperCase(Locale.ROOT),
        voters,
        voters.isEmpty() ? controllers : List.of(),
        values.booleanOf(AUTO_JOIN),
        timings);
  }

  private static InetSocketAddress address(String text) {
    Matcher matcher = ADDRESS.matcher(text);
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > 65_535) {
      throw new InvalidConfigException(
          "A controller's address has the form host:port, not " + text);
    }
    return InetSocketAddress.createUnresolved(matcher.group(1), Integer.parseInt(matcher.group(2)));
  }

  /** Time between two heartbeats of a broker. */
  public int heartbeatIntervalMs() {
    return values.intOf("broker.heartbeat.interval.ms");
  }

  /** The silence after which a broker is fenced. */
  public int sessionTimeoutMs() {
    return values.intOf("broker.session.timeout.ms");
  }

  /** How often leadership returns to the preferred replicas; 0 for never. */
  public long leaderBalanceIntervalMs() {
    return values.booleanOf("auto.leader.rebalance.enable")
        ? TimeUnit.SECONDS.toMillis(values.longOf("leader.imbalance.check.interval.seconds"))
        : 0;
  }

  /** Of the partitions that prefer a broker, how many in a hundred others may go on leading. */
  public int leaderImbalancePercentage() {
    // Kafka with KRaft has no such setting, and restores every preferred leader.
    return setsImbalance || zooKeeper.isPresent() ? values.intOf(IMBALANCE) : 0;
  }

  /** How long a broker that starts tries to reach the controller. */
  public int initialRegistrationTimeoutMs() {
    return values.intOf("initial.broker.registration.timeout.ms");
  }
}
