package io.barnabas.broker.health;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.LastResult;
import io.barnabas.broker.coordinator.CoordinatorCensus;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.metrics.ClusterEvents;
import io.barnabas.broker.metrics.GroupCounters;
import io.barnabas.broker.metrics.MetricTypes;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.metrics.Sum;
import io.barnabas.broker.metrics.Totals;
import io.barnabas.broker.partition.ReplicaFaults;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.GroupKind;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.GroupCount;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.NodeMetrics;
import io.barnabas.observability.status.ReplicaFigures;
import io.barnabas.observability.status.ShareFigures;
import io.barnabas.observability.status.Traffic;
import io.barnabas.plugin.Plugins;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.quorum.RaftStatus;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds up what all shards count, when somebody asks. */
public final class BrokerMetrics {
  /** As in Kafka: what an open transaction may exceed transaction.max.timeout.ms by. */
  private static final long LATE_TRANSACTION_MS = 300_000;

  private static final long DATING_MS = 10_000;

  private final BrokerConfig config;
  private final int nodeId;
  private volatile NodeAlerts alerts = new NodeAlerts();
  private volatile boolean isController;
  private final ClusterMember member;
  private final HostedCoordinators<GroupCoordinator> groups;
  private final GroupCounters groupCounters;
  private final List<ShardMetrics> shards;
  private final ClusterEvents events;
  private final QuorumContact contact;
  private final LimitUsage limits;
  private final Tasks tasks;
  private final LastResult<ClusterFigures> lastCount = new LastResult<>();
  private volatile @Nullable Function<Shard, ShardMetrics> ofController;
  private volatile MetricSource process = _ -> {};
  private volatile MetricSource plugins = _ -> {};
  private volatile Supplier<ShareFigures> shares = () -> ShareFigures.NONE;
  private volatile Certificates certificates;

  public BrokerMetrics(
      BrokerConfig config,
      List<Shard> shards,
      ClusterMember member,
      HostedCoordinators<GroupCoordinator> groups,
      GroupCounters groupCounters) {
    this.config = config;
    this.nodeId = config.nodeId();
    this.certificates = new Certificates(config, _ -> Optional.empty());
    Controller own =
        member.controller() instanceof ActiveController shared
            ? shared.own()
            : (Controller) member.controller();
    this.events = ClusterEvents.of(config, own, member.home().clock());
    this.contact = new QuorumContact(config, member);
    if (member.controller() instanceof ActiveController active) {
      isController = active.own().isLeading();
      active.own().addLeadershipListener(isLeading -> isController = isLeading);
    } else {
      isController = true;
    }
    this.member = member;
    this.groups = groups;
    this.groupCounters = groupCounters;
    this.shards =
        shards.stream()
            .map(
                shard ->
                    new ShardMetrics(
                        shard, topic -> member.image().get().topics().find(topic) != null))
            .toList();
    this.limits = new LimitUsage(config, member.home(), member.image());
    this.tasks = new Tasks(member.home());
    limits.sample();
    tasks.every("limit usage", LimitUsage.PERIOD_MS, limits::sample);
  }

  /** Adds the used fraction of the limit on connections, which is asked for on the home shard. */
  public void countConnections(DoubleSupplier usage) {
    limits.countConnections(usage);
  }

  /** The used percent of each limit, by its name. Any thread. */
  public Map<String, Long> limitUsage() {
    return limits.percents();
  }

  /** In the whole cluster, since this node started. Any thread. */
  public long uncleanElections() {
    return events.uncleanElections();
  }

  public void watch(NodeAlerts ofConsole) {
    alerts = ofConsole;
  }

  public NodeAlerts alerts() {
    return alerts;
  }

  public void watch(Certificates ofListeners) {
    certificates = ofListeners;
  }

  public Certificates certificates() {
    return certificates;
  }

  public void countShares(Supplier<ShareFigures> source) {
    shares = source;
  }

  /** As {@link #figures}, for share groups. */
  public ShareFigures shares() {
    return shares.get();
  }

  /** What the node's features report. Any thread. */
  public List<FeatureMetrics> features() {
    return member.features().metrics();
  }

  /** The counters of a shard, to be used on it. */
  public ShardMetrics of(Shard shard) {
    return shards.get(shard.index());
  }

  /** A dedicated controller has no requests but those of its controller listener. */
  public void countControllerRequests(Function<Shard, ShardMetrics> ofController) {
    this.ofController = ofController;
  }

  /** Adds how often each plugin has thrown or missed its deadline. Any thread. */
  public void countFailures(Plugins loaded) {
    plugins =
        out ->
            loaded.reportFailures(
                (name, count) -> out.gauge(MetricTypes.PLUGIN, "Failures", count, "plugin", name));
  }

  /**
   * Adds what a real process does beside counting. Any thread.
   *
   * @param toBrokers to probe them while no controller is reachable
   */
  public void monitor(Transport toBrokers, MetricSource ofProcess) {
    process = ofProcess;
    member
        .home()
        .execute(
            () -> {
              contact.start(tasks, toBrokers);
              tasks.every("defect dating", DATING_MS, ProcessTasks::defects);
            });
  }

  /** A node that shuts down does not miss the controller. Any thread. */
  public void stop() {
    member.home().execute(tasks::close);
  }

  /**
   * Asks all shards for what they counted, and waits for that; not to be called on a shard. While
   * no controller is reachable, brokers that do not respond count as fenced.
   */
  public BrokerFigures figures() {
    ControllerMetrics controller =
        CompletableFuture.supplyAsync(this::controllerMetrics, member.home()).join();
    Set<Integer> unreachable = controller.contact().unreachable();
    Totals totals = totals(member.image().get(), unreachable);
    boolean isBroker = config.cluster().isBroker();
    List<MetricSource> sources =
        new ArrayList<>(List.of(controller, process, limits, plugins, certificates));
    sources.add(out -> totals.writeTo(out, isBroker));
    if (isBroker) {
      sources.add(
          new LogDirMetrics(
              member.home(), member.logDirWatch(), member.slowDisks(), totals.uncleanable));
      features().forEach(it -> sources.add(it.read()));
      sources.add(out -> writeBrokerEvents(out, controller.events()));
    }
    return new BrokerFigures(
        nodeId,
        cluster(controller.contact()),
        totals.requests,
        totals.topics,
        totals.allTopics,
        totals.partitions,
        totals.groups,
        groupCounters.figures(),
        new NodeMetrics(isBroker, totals.fetches, sources));
  }

  private void writeBrokerEvents(MetricWriter out, ClusterEvents.Counts counts) {
    out.meter(MetricTypes.REPLICAS, "IsrShrinksPerSec", counts.isrShrinks(), "shrinks");
    out.meter(MetricTypes.REPLICAS, "IsrExpandsPerSec", counts.isrExpands(), "expands");
    out.meter(
        MetricTypes.REPLICAS, "FailedIsrUpdatesPerSec", member.failedIsrUpdates(), "failedUpdates");
    out.attribute(
        MetricTypes.COORDINATOR, "partition-load-time-avg", groupCounters.averageLoadMs());
  }

  private ControllerMetrics controllerMetrics() {
    Map<Integer, Long> msSinceHeartbeats =
        member.controller() instanceof ActiveController active
            ? active.sessions().msSinceHeartbeats()
            : Map.of();
    Optional<RaftStatus> raft =
        member.quorum().map(active -> ((QuorumStore) active.store()).status());
    return new ControllerMetrics(
        member.controller().image(),
        events.counts(),
        contact.status(),
        contact.silentMs(),
        msSinceHeartbeats,
        raft);
  }

  private Totals totals(ClusterImage image, Set<Integer> unreachable) {
    Set<String> topics =
        image.topics().all().stream().map(TopicImage::name).collect(Collectors.toSet());
    long lateBeforeMs =
        member.home().clock().wallMs() - config.transactions().maxTimeoutMs() - LATE_TRANSACTION_MS;
    ReplicaCount replicas = new ReplicaCount(image, unreachable, lateBeforeMs);
    Totals totals = new Totals();
    member
        .partitions()
        .askAll(
            member.home(),
            owner -> CompletableFuture.completedStage(totalsOf(owner, topics, replicas)))
        .toCompletableFuture()
        .join()
        .forEach(totals::add);
    return totals;
  }

  private Totals totalsOf(ShardPartitions owner, Set<String> topics, ReplicaCount replicas) {
    Function<Shard, ShardMetrics> controller = ofController;
    boolean isBroker = config.cluster().isBroker();
    ShardMetrics metrics =
        isBroker || controller == null ? of(owner.shard()) : controller.apply(owner.shard());
    metrics.keepOnly(topics);
    Totals totals = metrics.totals();
    if (isBroker && controller != null) {
      controller.apply(owner.shard()).addConnectionsTo(totals);
    }
    replicas.addTo(totals, owner);
    CoordinatorCensus<GroupCoordinator> census = groups.census(owner.shard());
    totals.coordinators.putAll(
        Map.of(
            "active",
            census.active().size(),
            "loading",
            census.loading(),
            "failed",
            census.failed()));
    for (GroupCoordinator coordinator : census.active()) {
      totals.groups.addAll(inOneList(List.of(coordinator.administration().countNow())));
      totals.add(Sum.GROUP_OFFSETS, coordinator.administration().offsetCount());
    }
    return totals;
  }

  /** Whether an active controller responds to this node. Any thread. */
  public boolean reachesController() {
    return contact.status().isInContact();
  }

  /** Whether the loss of the controller is this node's own fault. Any thread. */
  public boolean isCutOff() {
    return contact.isCutOff();
  }

  /** The unfenced brokers that do not respond while no controller does. Any thread. */
  public Set<Integer> unreachableBrokers() {
    return contact.status().unreachable();
  }

  /** What this broker's metadata says of its cluster. */
  public ClusterFigures cluster() {
    return cluster(QuorumContact.Status.IN_CONTACT);
  }

  private ClusterFigures cluster(QuorumContact.Status status) {
    ReplicaFaults faults = member.partitions().faults();
    Map<TopicPartition, ReplicaFault> all = faults.all();
    Set<TopicPartition> offline = new HashSet<>(member.partitions().offline().get());
    all.forEach(
        (partition, fault) -> {
          if (fault.standing() != Standing.ONLINE) {
            offline.add(partition);
          }
        });
    List<ReplicaFault.Kind> kinds = all.values().stream().map(ReplicaFault::kind).toList();
    ReplicaFigures replicas =
        new ReplicaFigures(
            Collections.frequency(kinds, ReplicaFault.Kind.CORRUPT_LOG),
            Collections.frequency(kinds, ReplicaFault.Kind.DISK),
            faults.incidents());
    ClusterImage image = member.image().get();
    boolean isActive = isController && status.isInContact();
    Set<Integer> unreachable = Set.copyOf(status.unreachable());
    return lastCount.of(
        List.of(image.topics(), image.brokers(), isActive, offline.size(), replicas, unreachable),
        () -> ClusterCount.of(image, nodeId, isActive, offline.size(), replicas, unreachable));
  }

  public NodeHealth health(BrokerConfig config) {
    return new NodeHealth(config, member);
  }

  /** Whether this broker coordinates any group; false while it loads them. */
  public boolean hasGroups() {
    return member
        .partitions()
        .askAll(member.home(), owner -> CompletableFuture.completedStage(hasGroups(owner.shard())))
        .toCompletableFuture()
        .join()
        .contains(true);
  }

  private boolean hasGroups(Shard shard) {
    return groups.census(shard).active().stream()
        .anyMatch(coordinator -> !coordinator.administration().countNow().isEmpty());
  }

  private static List<GroupCount> inOneList(List<Map<GroupKind, Long>> counts) {
    return counts.stream()
        .flatMap(count -> count.entrySet().stream())
        .map(
            entry ->
                new GroupCount(
                    entry.getKey().type().wireName(), entry.getKey().state(), entry.getValue()))
        .toList();
  }

  /** What clients wrote and read; as {@link #figures}, but without looking at partitions. */
  public BrokerTraffic traffic() {
    Map<String, Traffic> byTopic = new HashMap<>();
    Traffic allTopics = Traffic.NONE;
    List<BrokerTraffic> parts =
        member
            .partitions()
            .askAll(
                member.home(), owner -> CompletableFuture.completedStage(trafficOf(owner.shard())))
            .toCompletableFuture()
            .join();
    for (BrokerTraffic part : parts) {
      part.topics().forEach((topic, traffic) -> byTopic.merge(topic, traffic, Traffic::plus));
      allTopics = allTopics.plus(part.allTopics());
    }
    return new BrokerTraffic(byTopic, allTopics);
  }

  private BrokerTraffic trafficOf(Shard shard) {
    return new BrokerTraffic(of(shard).topics(), of(shard).allTopics());
  }
}
