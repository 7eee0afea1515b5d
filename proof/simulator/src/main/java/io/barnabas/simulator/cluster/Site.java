package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.share.ClusterKnowledge;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A simulated cluster with a given {@link Mix}. Starts the cluster, waits for it to recover from
 * faults, and finally audits its files.
 */
public final class Site {
  private static final Logger LOG = LoggerFactory.getLogger(Site.class);
  private static final long MS = 1_000_000;
  private static final long REST_NS = 700 * MS;
  private static final long WINDOW_NS = 500 * MS;
  private static final int MAX_EVENTS_IN_WINDOW = 40_000;
  private static final List<String> TOPIC_BY_KEY_TYPE =
      List.of(InternalTopics.OFFSETS, InternalTopics.TRANSACTIONS, InternalTopics.SHARE_STATE);

  private final SimulatedWorld world;
  private final Watch watch;
  private final Patience patience;
  private final Mix mix;
  private final SimulatedCluster cluster;
  private final ClusterClients clients;
  private final ClusterClients sessions;
  private final QuorumWitness quorum;
  private final Set<String> watchedTopics = new LinkedHashSet<>();
  private final Set<String> cutTopics = new HashSet<>();
  private final Map<String, PartitionHistory> histories;
  private final Hardships hardships;
  private final Optional<Bucket> bucket;
  private final int clustersInWorld;
  private boolean isCalm;

  /** The numbers of the scheduled records that a failover may deliver twice. */
  final Set<Integer> repeatableSchedules = new HashSet<>();

  private Site(
      SimulatedWorld world,
      Watch watch,
      Patience patience,
      Mix mix,
      Map<String, PartitionHistory> histories,
      int clustersInWorld) {
    this.clustersInWorld = clustersInWorld;
    this.world = world;
    this.watch = watch;
    this.patience = patience;
    this.mix = mix;
    this.histories = histories;
    cluster = new SimulatedCluster(world, watch, mix.shape(), Flaws.NONE, mix.settings());
    clients = newClients();
    sessions = newClients();
    quorum = new QuorumWitness(clients, cluster);
    hardships = new Hardships(world, patience, this);
    bucket =
        Optional.of(mix.tiering())
            .filter(Tiering::isOn)
            .map(_ -> new Bucket(cluster, clients, watch, mix, this::partitions));
  }

  /**
   * Creates clusters in one simulated world, without starting them. Partitions with the same name
   * share their history.
   */
  public static List<Site> of(
      SimulatedWorld world, Watch watch, Patience patience, List<Mix> mixes) {
    Map<String, PartitionHistory> histories = new HashMap<>();
    List<Site> sites =
        mixes.stream()
            .map(it -> new Site(world, watch, patience, it, histories, mixes.size()))
            .toList();
    SimulatedCluster.nameThreads(world, sites.stream().map(Site::cluster).toList());
    return sites;
  }

  public void start(List<CreatableTopic> topics, List<String> internalTopics) {
    LOG.info("{}", mix);
    requireNoLivelock(world.tracedInEvents());
    cluster.nodes().forEach(ClusterNode::start);
    awaitHealth();
    quorum.start(500 * MS);
    create(topics, internalTopics);
    bucket.ifPresent(Bucket::start);
    cluster.brokers().forEach(it -> new SessionWitness(sessions, cluster, it.id(), 600).start());
    if (mix.has(Feature.LOG_DIRECTORIES)) {
      SeededRandomness chance = clients.newChance();
      ClusterClients.Connections connections = clients.newConnections();
      clients.repeat(700, () -> isCalm, () -> moveAnyLog(chance, connections));
    }
  }

  private void moveAnyLog(SeededRandomness chance, ClusterClients.Connections connections) {
    if (!partitions().isEmpty()) {
      SimulatedPartition partition = chance.oneOf(partitions());
      connections
          .to(chance.oneOf(partition.image().replicas()))
          .ask(
              2,
              moveLog(partition.topic(), partition.index(), chance.oneOf(mix.dataDirectories())),
              Message.class,
              _ -> {},
              () -> {});
    }
  }

  public static AlterReplicaLogDirsRequest moveLog(String topic, int index, Path directory) {
    var logs =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
            .name(topic)
            .partitions(List.of(index));
    var target =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
            .path(directory.toString())
            .topics(List.of(logs));
    return new AlterReplicaLogDirsRequest().dirs(List.of(target));
  }

  /**
   * Limits the event rate, so that a retry loop without back-off fails the seed instead of only
   * slowing it.
   */
  private void requireNoLivelock(long eventsBefore) {
    long events = world.tracedInEvents();
    if (events - eventsBefore > (long) clustersInWorld * MAX_EVENTS_IN_WINDOW) {
      throw new Violation(
          "Livelock: %d events in %d ms".formatted(events - eventsBefore, WINDOW_NS / MS));
    }
    clients.later(WINDOW_NS, () -> requireNoLivelock(events));
  }

  /** Creates the topics, and waits until they are in every node's metadata. */
  public void create(List<CreatableTopic> topics, List<String> internalTopics) {
    List<String> names =
        Stream.concat(topics.stream().map(CreatableTopic::name), internalTopics.stream()).toList();
    Predicate<ClusterImage> hasTopics =
        image -> names.stream().allMatch(name -> image.topics().find(name) != null);
    createTopics(topics, internalTopics, hasTopics);
    awaitKnown(hasTopics, "The topics are not created");
    watch(names);
  }

  /** Retries until the topics exist, because a broker may be briefly fenced. */
  private void createTopics(
      List<CreatableTopic> topics, List<String> internalTopics, Predicate<ClusterImage> hasTopics) {
    if (hasTopics.test(cluster.image())) {
      return;
    }
    Runnable again =
        () -> clients.later(50 * MS, () -> createTopics(topics, internalTopics, hasTopics));
    WireClient client = clients.newConnections().to(1);
    for (String topic : internalTopics) {
      client.ask(
          6,
          new FindCoordinatorRequest()
              .keyType((byte) TOPIC_BY_KEY_TYPE.indexOf(topic))
              .coordinatorKeys(List.of("any:AAAAAAAAAAAAAAAAAAAAAQ:0")),
          Message.class,
          _ -> {},
          () -> {});
    }
    client.ask(7, new CreateTopicsRequest().topics(topics), Message.class, _ -> again.run(), again);
  }

  public void awaitKnown(Predicate<ClusterImage> fact, String otherwise) {
    patience.poll(
        () -> cluster.nodes().stream().allMatch(node -> node.knows(fact)), () -> otherwise);
  }

  /** Includes these topics in health checks whenever they exist. */
  public void watch(List<String> topics) {
    watchedTopics.addAll(topics);
  }

  /** Allows a successfully created topic to be missing from now on. */
  public void giveUp(String topic) {
    cluster.history().onDeleted(topic);
  }

  /** Returns the partitions of the watched topics. */
  public List<SimulatedPartition> partitions() {
    return watchedTopics.stream()
        .map(image().topics()::find)
        .filter(Objects::nonNull)
        .flatMap(
            topic ->
                IntStream.range(0, topic.partitions().size())
                    .mapToObj(
                        index ->
                            new SimulatedPartition(
                                cluster,
                                topic.name(),
                                topic.id(),
                                index,
                                historyOf(topic.name() + "-" + index))))
        .toList();
  }

  public PartitionHistory historyOf(String partition) {
    return histories.computeIfAbsent(partition, PartitionHistory::new);
  }

  /** After a promotion the clusters' logs differ, so the applications need new histories. */
  public void renewHistories() {
    histories.replaceAll((_, history) -> history.next());
  }

  /**
   * From now on, allows these topics to be truncated and their diverged records to be set aside.
   */
  public void beginCut(List<String> topics) {
    cutTopics.addAll(topics);
    bucket.ifPresent(it -> it.beginCut(topics));
  }

  public void endCut() {
    bucket.ifPresent(Bucket::endCut);
  }

  /**
   * Checks later restore points against these workloads' guarantees, replacing any earlier
   * workloads.
   */
  public void judgePointsBy(List<ClusterWorkload> workloads) {
    bucket.ifPresent(it -> it.rules().follow(workloads));
  }

  /** Suspends or resumes the faults of the store. */
  public void spareStore(boolean spares) {
    bucket.ifPresent(it -> it.spare(spares));
  }

  boolean mayBeCut(Path file) {
    return cutTopics.stream().anyMatch(topic -> file.toString().contains("/" + topic + "-"));
  }

  /** Crashes a broker, and returns an action that restarts it. */
  public Runnable crash(int broker, boolean losesPower) {
    LOG.info("Crash of node {} of {}", broker, this);
    cluster.broker(broker).end(losesPower);
    return cluster.broker(broker)::start;
  }

  public void awaitHealth() {
    patience.resolve(this::unhealthy);
  }

  public void awaitRest() {
    patience.poll(this::staysHealthy, () -> unhealthy().orElse("The cluster never comes to rest"));
  }

  private Optional<String> unhealthy() {
    for (ClusterNode node : cluster.nodes()) {
      if (!node.isReady()) {
        return Optional.of(node + " does not start");
      }
      if (!node.knows(
          image -> image.offset() == cluster.image().offset() && cluster.history().isIn(image))) {
        return Optional.of(node + " lacks committed metadata");
      }
    }
    return partitions().stream()
        .filter(partition -> !ClusterRun.isWhole(partition.image()))
        .findFirst()
        .map(partition -> partition + " does not heal: " + partition.image());
  }

  /**
   * Whether the cluster is healthy and unchanged after a pause. Right after an election, an ISR
   * member may still have uncommitted records to truncate.
   */
  private boolean staysHealthy() {
    List<PartitionImage> before = partitions().stream().map(SimulatedPartition::image).toList();
    patience.waitFor(() -> false, REST_NS);
    return unhealthy().isEmpty()
        && cluster.brokers().stream().noneMatch(this::lacksSegments)
        && before.equals(partitions().stream().map(SimulatedPartition::image).toList());
  }

  /**
   * Whether a repair is pending. A replica that lacks only its first segments stays in the ISR
   * while it waits to fetch them.
   */
  private boolean lacksSegments(ClusterNode node) {
    Set<Path> files = node.volume().fileSizes().keySet();
    return partitions().stream()
        .flatMap(it -> ClusterNode.DIRECTORIES.stream().map(root -> root.resolve(it.toString())))
        .map(folder -> folder.resolve(MissingSegments.FILE_NAME))
        .anyMatch(files::contains);
  }

  /** Stops object store faults and moves between log directories. */
  public void calm() {
    isCalm = true;
    sessions.stop();
    hardships.settle(true);
    bucket.ifPresent(Bucket::calm);
  }

  /** Requires that uploads catch up and then stop. Call after all writers have finished. */
  public void finishUploads(ToLongFunction<SimulatedPartition> endOffset) {
    bucket.ifPresent(it -> it.finish(patience, endOffset));
  }

  /** Shuts the brokers down once they have healed, so that their files can be read. */
  public void stop() {
    // Wait for pauses to end, because a paused controller may still start a reassignment.
    patience.poll(
        () -> cluster.nodes().stream().noneMatch(ClusterNode::isPaused), () -> "A pause lasts");
    patience.poll(quorum::seesAllVote, () -> "A controller has lost its vote");
    awaitRest();
    Runnable stop = () -> cluster.stopBrokers(patience);
    bucket.ifPresentOrElse(it -> it.requirePointDuring(stop), stop);
    hardships.requireGoodReplicasUnharmed();
  }

  /** Compares the replicas' logs, and passes each to {@code check}. Call after {@link #stop}. */
  public void audit(BiConsumer<SimulatedPartition, StoredLog> check) {
    for (SimulatedPartition partition : partitions()) {
      // Skip the share state: replicas prune it independently, so their latest keys differ.
      if (!partition.topic().equals(InternalTopics.SHARE_STATE)) {
        List<StoredLog> logs = logsOf(partition);
        // Replicas of internal topics may end at different offsets, because coordinators write on
        // timers while the brokers shut down one by one.
        long endOffset =
            InternalTopics.contains(partition.topic())
                ? logs.stream().mapToLong(StoredLog::endOffset).min().orElseThrow()
                : Long.MAX_VALUE;
        // Extend each log to match the longest, whose extra records may have let compaction remove
        // earlier records.
        StoredLog longest = Collections.max(logs, Comparator.comparingLong(StoredLog::endOffset));
        for (StoredLog log : logs) {
          log.below(endOffset)
              .continuedBy(longest, endOffset)
              .requireSameAs(longest, Long.MAX_VALUE);
          check.accept(partition, log);
        }
      }
    }
  }

  /** After {@link #stop}: restores another cluster from the backup, if there is one. */
  public void restore(long seed) {
    bucket
        .flatMap(Bucket::copy)
        .ifPresent(copy -> new RestoreRun(seed, mix, copy, repeatableSchedules).run());
  }

  private List<StoredLog> logsOf(SimulatedPartition partition) {
    return partition.image().replicas().stream()
        .map(id -> logOf(partition, cluster.broker(id)))
        .toList();
  }

  private StoredLog logOf(SimulatedPartition partition, ClusterNode node) {
    StoredLog local = StoredLog.of(partition, node);
    return bucket.map(it -> it.complete(partition, local, node)).orElse(local);
  }

  public Mix mix() {
    return mix;
  }

  public Hardships hardships() {
    return hardships;
  }

  public ClusterKnowledge knowledge() {
    return new ClusterKnowledge(
        cluster.brokers().stream().map(ClusterNode::id).toList(),
        cluster::image,
        (id, fact) -> cluster.broker(id).knows(fact));
  }

  Optional<Bucket> bucket() {
    return bucket;
  }

  ClusterClients newClients() {
    return new ClusterClients(world, watch, mix.shape());
  }

  /** Returns the newest metadata image that any node has seen. */
  public ClusterImage image() {
    return cluster.image();
  }

  public Routes routes() {
    return cluster;
  }

  public List<Integer> brokerPorts() {
    return cluster.brokers().stream().map(it -> mix.shape().brokerPort(it.id())).toList();
  }

  public List<SimulatedVolume> brokerMachines() {
    return cluster.brokers().stream().map(ClusterNode::volume).toList();
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  QuorumWitness quorum() {
    return quorum;
  }

  @Override
  public String toString() {
    return cluster.name();
  }
}
