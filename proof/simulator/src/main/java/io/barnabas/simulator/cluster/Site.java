package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.simulated.SimulatedVolume;
import io.barnabas.environment.simulated.SimulatedWorld;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running cluster of some {@link Mix}: starts it, has faults happen, and tells when it has
 * healed.
 */
public final class Site {
  private static final Logger LOG = LoggerFactory.getLogger(Site.class);
  private static final long MS = 1_000_000;
  private static final long REST_NS = 700 * MS;
  private static final long SCRUB_PASS_NS = 1_000 * MS;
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
  private final QuorumWitness quorum;
  private final Set<String> watchedTopics = new LinkedHashSet<>();
  private @Nullable BadDisk badDisk;

  Site(SimulatedWorld world, Watch watch, Patience patience, Mix mix) {
    this.world = world;
    this.watch = watch;
    this.patience = patience;
    this.mix = mix;
    cluster = new SimulatedCluster(world, watch, mix.shape(), Flaws.NONE, mix.settings());
    clients = newClients();
    quorum = new QuorumWitness(clients, cluster);
  }

  /** Two clusters in one world, each with a shape and faults of its own. Both are off. */
  public static List<Site> pair(SimulatedWorld world, Watch watch, Patience patience) {
    List<Site> sites =
        Stream.of(0, 1)
            .map(
                it ->
                    new Site(world, watch, patience, Mix.ofSite(world.randomness().nextLong(), it)))
            .toList();
    SimulatedCluster.nameThreads(world, sites.stream().map(Site::cluster).toList());
    return sites;
  }

  public void start(List<CreatableTopic> topics, List<String> internalTopics) {
    LOG.info("{}", mix);
    requireNoLivelock(world.trace().count());
    cluster.nodes().forEach(ClusterNode::start);
    awaitHealth();
    quorum.start(500 * MS);
    create(topics, internalTopics);
  }

  /** A retry without a back-off must fail its seed, not just make it slow. */
  private void requireNoLivelock(long eventsBefore) {
    long events = world.trace().count();
    if (events - eventsBefore > MAX_EVENTS_IN_WINDOW) {
      throw new Violation(
          "Livelock: %d events in %d ms".formatted(events - eventsBefore, WINDOW_NS / MS));
    }
    clients.later(WINDOW_NS, () -> requireNoLivelock(events));
  }

  /** Waits until all nodes know the topics. */
  public void create(List<CreatableTopic> topics, List<String> internalTopics) {
    List<String> names =
        Stream.concat(topics.stream().map(CreatableTopic::name), internalTopics.stream()).toList();
    Predicate<ClusterImage> hasTopics =
        image -> names.stream().allMatch(name -> image.topics().find(name) != null);
    createTopics(topics, internalTopics, hasTopics);
    awaitKnown(hasTopics, "The topics are not created");
    watch(names);
  }

  /** Asks until they are there: a broker may be fenced for a moment. */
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

  /** These topics count for the cluster's health, whenever they exist. */
  public void watch(List<String> topics) {
    watchedTopics.addAll(topics);
  }

  /** Those of the watched topics, each with a new history. */
  public List<SimulatedPartition> partitions() {
    return watchedTopics.stream()
        .map(image().topics()::find)
        .filter(Objects::nonNull)
        .flatMap(
            topic ->
                IntStream.range(0, topic.partitions().size())
                    .mapToObj(index -> SimulatedPartition.of(cluster, topic, index)))
        .toList();
  }

  /**
   * Starts the faults and reassignments of its mix, and returns what ends them.
   *
   * @param withDisk whether a disk goes bad too, unless one has before
   */
  public Runnable suffer(boolean withDisk) {
    Troubles troubles = new Troubles(world, cluster, quorum, mix.troubles());
    Administrator administrator = new Administrator(clients, partitions(), cluster);
    List<Runnable> ends = new ArrayList<>(List.of(administrator::end, troubles::end));
    troubles.start();
    if (mix.has(Mix.Feature.REASSIGNMENT) && !partitions().isEmpty()) {
      administrator.start();
    }
    if (withDisk && badDisk == null) {
      badDisk = new BadDisk(world, cluster, mix.diskFaults().getFirst());
      badDisk.start(mix.dataDirectory());
      ends.addFirst(badDisk::end);
    }
    return () -> ends.forEach(Runnable::run);
  }

  /** Returns what starts the broker again. */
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

  void awaitScrub(BadDisk disk) {
    if (disk.needsScrub()) {
      patience.waitFor(() -> false, SCRUB_PASS_NS);
      awaitHealth();
    }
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

  /** Just after an election, a replica in the ISR may have an uncommitted end to truncate. */
  private boolean staysHealthy() {
    List<PartitionImage> before = partitions().stream().map(SimulatedPartition::image).toList();
    patience.waitFor(() -> false, REST_NS);
    return unhealthy().isEmpty()
        && cluster.brokers().stream().noneMatch(this::lacksSegments)
        && before.equals(partitions().stream().map(SimulatedPartition::image).toList());
  }

  /** A replica that lacks only its first segments stays in the ISR until its turn to fetch them. */
  private boolean lacksSegments(ClusterNode node) {
    Set<Path> files = node.volume().fileSizes().keySet();
    return partitions().stream()
        .flatMap(it -> ClusterNode.DIRECTORIES.stream().map(root -> root.resolve(it.toString())))
        .map(folder -> folder.resolve(MissingSegments.FILE_NAME))
        .anyMatch(files::contains);
  }

  /** Shuts the brokers down once they have healed, so that their files can be read. */
  public void stop() {
    if (badDisk != null) {
      badDisk.restartIfUnnoticed();
      awaitHealth();
      awaitScrub(badDisk);
    }
    // A paused controller may still have a reassignment to begin.
    patience.poll(
        () -> cluster.nodes().stream().noneMatch(ClusterNode::isPaused), () -> "A pause lasts");
    patience.poll(quorum::seesAllVote, () -> "A controller has lost its vote");
    awaitRest();
    cluster.stopBrokers(patience);
  }

  /** The files of all replicas, after {@link #stop}. */
  public List<StoredLog> logsOf(SimulatedPartition partition) {
    return partition.image().replicas().stream()
        .map(id -> StoredLog.of(partition, cluster.broker(id)))
        .toList();
  }

  public ClusterClients newClients() {
    return new ClusterClients(world, watch, mix.shape());
  }

  /** The latest that any node has seen. */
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
