package io.barnabas.simulator.cluster;

import io.barnabas.environment.simulated.SimulatedWorld;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.quorum.MetadataHistory;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds controllers and brokers, each on a machine of its own, and what they know of the cluster.
 */
final class SimulatedCluster {
  private final SimulatedWorld world;
  private final Watch watch;
  private final ClusterShape shape;
  private final Flaws flaws;
  private final Map<String, String> settings;
  private final Map<Integer, ClusterNode> nodes = new TreeMap<>();
  private final MetadataHistory history = new MetadataHistory();
  private final Set<Uuid> lostDirectories = new HashSet<>();
  private ClusterImage image = ClusterImage.empty("");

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
    shape.firstVoters().forEach(id -> shape.format(id, add(id).volume()));
    IntStream.rangeClosed(1, shape.brokers())
        .filter(id -> !shape.isController(id))
        .forEach(this::add);
  }

  private ClusterNode add(int id) {
    Map<String, String> properties = shape.properties(id);
    if (shape.isBroker(id)) {
      properties.putAll(settings);
    }
    properties.put("unclean.leader.election.enable", Boolean.toString(flaws.electsAnyone()));
    ClusterNode node = new ClusterNode(world, watch, properties, known -> onImage(id, known));
    node.volume().setFaults(flaws.disks());
    nodes.put(id, node);
    return node;
  }

  private void onImage(int node, ClusterImage known) {
    history.onImage(node, known);
    if (known.offset() > image.offset()) {
      image = known;
    }
  }

  /** A machine is gone for good. Returns its successor, which is off and has an empty disk. */
  ClusterNode replace(ClusterNode lost, int successorId) {
    lost.scrap();
    nodes.remove(lost.id());
    lostDirectories.add(ClusterShape.firstDirectoryOf(lost.id()));
    return add(successorId);
  }

  Set<Uuid> lostDirectories() {
    return lostDirectories;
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
}
