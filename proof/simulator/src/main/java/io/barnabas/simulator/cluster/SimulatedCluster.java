package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.quorum.MetadataHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds controllers and brokers, each on a machine of its own, and what they know of the cluster.
 */
final class SimulatedCluster implements Routes {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatedCluster.class);
  private static final int TWIN = 500;

  /** Comparing the metadata of more brokers would take most of the time of a large cluster. */
  private static final int COMPARED_BROKERS = 10;

  /** As the value of {@code broker.rack}, spreads the brokers by their ids. */
  static final String ONE_OF_THREE_RACKS = "one of three";

  private final SimulatedWorld world;
  private final Watch watch;
  private final ClusterShape shape;
  private final Flaws flaws;
  private final Map<String, String> settings;
  private final Map<Integer, ClusterNode> nodes = new TreeMap<>();
  private final MetadataHistory history = new MetadataHistory();
  private final Set<Uuid> lostDirectories = new HashSet<>();
  private ClusterImage image = ClusterImage.empty("");
  private @Nullable SimulatedObjectStore bucket;

  /** All machines are off. */
  SimulatedCluster(
      SimulatedWorld world,
      Watch watch,
      ClusterShape shape,
      Flaws flaws,
      Map<String, String> settings) {
    this.world = world;
    this.watch = watch;
    this.shape = shape;
    this.flaws = flaws;
    this.settings = settings;
    shape.firstVoters().forEach(id -> shape.format(id, add(id).volume(), null));
    IntStream.rangeClosed(1, shape.brokers())
        .filter(id -> !shape.isController(id))
        .forEach(this::add);
    nameThreads(world, List.of(this));
  }

  /** So that each line of the log tells the virtual time and the node. */
  static void nameThreads(SimulatedWorld world, List<SimulatedCluster> clusters) {
    if (LOG.isInfoEnabled()) {
      world.observe(
          process -> {
            String name = world.nowNs() / 1_000_000 + " ms";
            for (SimulatedCluster cluster : clusters) {
              for (ClusterNode node : cluster.nodes.values()) {
                if (process != null && process.volume() == node.volume()) {
                  name += " node " + (clusters.size() > 1 ? cluster.name() : "") + node.id();
                }
              }
            }
            Thread.currentThread().setName(name);
          });
    }
  }

  static String rackOf(int broker) {
    return "rack" + broker;
  }

  String name() {
    return Character.toString('A' + shape.site());
  }

  /** A setting without a value has the product's default, on controllers too. */
  private Map<String, String> propertiesOf(int id) {
    Map<String, String> properties = shape.properties(id);
    settings.forEach(
        (name, value) -> {
          if (value.isEmpty()) {
            properties.remove(name);
          } else if (shape.isBroker(id)
              || name.matches("(balancer|authorizer|allow|controller|broker.session)\\..*")) {
            properties.put(name, value);
          }
        });
    if (properties.containsKey("replica.selector.class")) {
      properties.put("broker.rack", rackOf(id));
    }
    properties.computeIfPresent(
        "broker.rack", (_, rack) -> rack.equals(ONE_OF_THREE_RACKS) ? rackOf(id % 3) : rack);
    properties.put("unclean.leader.election.enable", Boolean.toString(flaws.electsAnyone()));
    return properties;
  }

  /** Another machine with a broker's settings and a port of its own. It is off, and no member. */
  ClusterNode twinOf(ClusterNode broker) {
    Map<String, String> properties = propertiesOf(broker.id());
    properties.put("listeners", "PLAINTEXT://127.0.0.1:" + shape.brokerPort(TWIN));
    return new ClusterNode(world, watch, properties, this::bucket, _ -> {});
  }

  private ClusterNode add(int id) {
    ClusterNode node =
        new ClusterNode(world, watch, propertiesOf(id), this::bucket, known -> onImage(id, known));
    node.setFlaws(flaws.disks());
    nodes.put(id, node);
    return node;
  }

  private void onImage(int node, ClusterImage known) {
    if (node <= COMPARED_BROKERS || shape.isController(node)) {
      history.onImage(node, known);
    }
    if (known.offset() > image.offset()) {
      if (LOG.isInfoEnabled()) {
        known.topics().all().forEach(this::logChanges);
      }
      image = known;
    }
  }

  private void logChanges(TopicImage topic) {
    for (int index = 0; index < topic.partitions().size(); index++) {
      if (!Objects.equals(topic.partition(index), partition(topic.name(), index))) {
        LOG.info("{}-{} is {}", topic.name(), index, topic.partition(index));
      }
    }
  }

  /** Shuts all brokers down cleanly, and waits for that. */
  void stopBrokers(Patience patience) {
    List<CompletableFuture<Void>> stops =
        brokers().stream().map(node -> node.stop().toCompletableFuture()).toList();
    patience.poll(
        () -> stops.stream().allMatch(CompletableFuture::isDone), () -> "A broker does not stop");
    stops.forEach(CompletableFuture::join);
  }

  /** A machine is gone for good. Returns its successor, which is off and has an empty disk. */
  ClusterNode replace(ClusterNode lost, int successorId) {
    lost.scrap();
    nodes.remove(lost.id());
    lostDirectories.add(ClusterShape.firstDirectoryOf(lost.id()));
    return add(successorId);
  }

  /** Before the first start: the voters get new disks, with the metadata of a restore. */
  void restore(ClusterImage restored) {
    shape.firstVoters().forEach(id -> shape.format(id, add(id).volume(), restored));
  }

  Set<Uuid> lostDirectories() {
    return lostDirectories;
  }

  /** What any {@code remote.storage.url} names. */
  SimulatedObjectStore bucket() {
    if (bucket == null) {
      bucket = new SimulatedObjectStore(world);
    }
    return bucket;
  }

  Guest.Venue venue() {
    String servers =
        brokers().stream()
            .map(node -> "127.0.0.1:" + shape.brokerPort(node.id()))
            .collect(Collectors.joining(","));
    return new Guest.Venue(
        world, watch, servers, brokers().stream().map(ClusterNode::volume).toList());
  }

  ClusterShape shape() {
    return shape;
  }

  MetadataHistory history() {
    return history;
  }

  List<ClusterNode> nodes() {
    return List.copyOf(nodes.values());
  }

  List<Integer> controllerIds() {
    return nodes.keySet().stream().filter(shape::isController).toList();
  }

  List<ClusterNode> brokers() {
    return nodes().subList(0, shape.brokers());
  }

  ClusterNode broker(int id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  /** The latest that any node has seen. */
  ClusterImage image() {
    return image;
  }

  /** A partition in that image; null where there is none. */
  @Nullable PartitionImage partition(String topic, int index) {
    TopicImage found = image.topics().find(topic);
    return found == null ? null : found.partition(index);
  }

  TopicImage topic(String name) {
    return Objects.requireNonNull(image.topics().find(name), name);
  }

  @Override
  public int leader(String topic, int partition) {
    return shape.brokerPort(topic(topic).partitions().get(partition).leader());
  }

  @Override
  public List<Integer> replicas(String topic, int partition) {
    return topic(topic).partitions().get(partition).replicas().stream()
        .map(shape::brokerPort)
        .toList();
  }

  @Override
  public boolean hasStoppedSuccessor(int port, String topic, int partition) {
    var successors =
        new StoppedSuccessors(
            this,
            image ->
                Optional.ofNullable(image.topics().find(topic))
                    .map(it -> it.partition(partition))
                    .orElse(null));
    return brokers().stream()
        .filter(it -> shape.brokerPort(it.id()) == port)
        .flatMap(it -> it.image().stream())
        .anyMatch(successors::mislead);
  }

  @Override
  public int partitionOf(String topic, String key) {
    return Math.abs(key.hashCode() % topic(topic).partitions().size());
  }

  @Override
  public int leaderEpoch(String topic, int partition) {
    return topic(topic).partitions().get(partition).leaderEpoch();
  }
}
