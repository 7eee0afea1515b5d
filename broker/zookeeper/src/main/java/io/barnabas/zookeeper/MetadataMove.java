package io.barnabas.zookeeper;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.layout.EpochOffsets;
import io.barnabas.zookeeper.layout.Json;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.layout.Mirror;
import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.Znodes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Takes a stopped cluster's metadata out of ZooKeeper, or puts them there. It is done on one node
 * after the other. Meanwhile a note in ZooKeeper says how far it is, and keeps brokers from
 * starting on what is stale or half written. Each step can be repeated. Blocking.
 */
public final class MetadataMove {
  private static final String NOTE = "/barnabas/move";
  private static final String TO_KRAFT = "kraft";
  private static final String ARRIVED = "arrived";
  private static final int NO_BROKER = -1;

  private final Znodes znodes;
  private final String clusterId;

  /**
   * Describes one node's copy of a quorum's log.
   *
   * @param image at the end of the copy
   * @param epoch of its last record
   * @param voters the controllers, as far as the copy knows them
   */
  public record Copy(int nodeId, ClusterImage image, int epoch, Set<Integer> voters) {}

  /**
   * @throws MetadataStoreException if ZooKeeper has another cluster, or a broker runs
   */
  public MetadataMove(Znodes znodes, String clusterId) {
    this.znodes = znodes;
    this.clusterId = clusterId;
    String found = Admission.clusterId(znodes).orElse(clusterId);
    if (!found.equals(clusterId)) {
      throw new MetadataStoreException(
          "The log directories belong to cluster %s, and ZooKeeper has cluster %s: correct its address or chroot"
              .formatted(clusterId, found));
    }
    Set<Integer> running = LiveBroker.all(znodes).keySet();
    if (!running.isEmpty()) {
      throw new MetadataStoreException(
          "The brokers " + running + " are running: stop all of them first");
    }
  }

  /**
   * @throws MetadataStoreException if the metadata have left ZooKeeper, or have not all arrived
   */
  static void requireNone(Znodes znodes) {
    Json note = note(znodes);
    if (note.has("to")) {
      throw new MetadataStoreException(
          note.text("to").equals(TO_KRAFT)
              ? "This cluster has left ZooKeeper: configure the node for KRaft, and run bin/barnabas metadata move --from-zookeeper"
              : "This cluster's metadata are on their way: run bin/barnabas metadata move --to-zookeeper on every controller first");
    }
  }

  private static Json note(Znodes znodes) {
    return Json.parse(NOTE, znodes.read(NOTE).map(Znode::text).orElse(""));
  }

  /** Closes ZooKeeper for brokers, and returns the image to go on with: the same for every node. */
  public ClusterImage out(BrokerConfig config) {
    if (note(znodes).has("nodes")) {
      requireNone(znodes);
    }
    Election won = win();
    ClusterImage image = Term.begin(config, clusterId, won).image();
    write(Json.ofVersion(1).put("to", TO_KRAFT), won);
    ImageDelta delta = atRest(image);
    KnownFeature.recordsAt(MetadataVersion.NEWEST).forEach(delta::replay);
    return delta.apply();
  }

  /**
   * Writes a node's copy, unless a newer one is there. The newest among most controllers has all
   * that was committed, as in an election of Raft.
   *
   * @return whether ZooKeeper has everything now
   */
  public boolean in(Copy copy) {
    Json note = note(znodes);
    if (note.has(ARRIVED)) {
      return true;
    }
    if (!note.has("to") && Admission.clusterId(znodes).isPresent()) {
      throw new MetadataStoreException(
          "This ZooKeeper has metadata of the cluster that this tool has not moved, and they may be stale: name a new chroot");
    }
    Election won = win();
    Set<Integer> nodes = new TreeSet<>(note.numbers("nodes"));
    nodes.add(copy.nodeId());
    ObjectNode next = isNewest(copy, note) ? replace(copy, nodes, won) : (ObjectNode) note.node();
    write(next.putPOJO("nodes", nodes), won);
    List<Integer> voters = note(znodes).numbers("voters");
    boolean isComplete = 2 * voters.stream().filter(nodes::contains).count() > voters.size();
    if (isComplete) {
      write(Json.ofVersion(1).put(ARRIVED, true), won);
    }
    return isComplete;
  }

  private static boolean isNewest(Copy copy, Json note) {
    return !note.has("epoch")
        || copy.epoch() > note.number("epoch")
        || (copy.epoch() == note.number("epoch")
            && copy.image().offset() >= note.value("offset", Long::valueOf));
  }

  /** The note names no voters until the copy is whole, so that nobody takes a part for all. */
  private ObjectNode replace(Copy copy, Set<Integer> nodes, Election won) {
    ClusterZnodes.prepare(znodes);
    Mirror mirror = Mirror.of(znodes);
    ClusterZnodes layout = new ClusterZnodes(mirror);
    ClusterImage image = atRest(copy.image()).applyUpTo(EpochOffsets.first(won.epoch()));
    ObjectNode note =
        Json.ofVersion(1)
            .put("to", "zookeeper")
            .put("epoch", copy.epoch())
            .put("offset", copy.image().offset())
            .putPOJO("nodes", nodes);
    write(note, won);
    Admission.found(znodes, clusterId);
    mirror.write(layout.clear(), won.guard());
    mirror.write(layout.complete(image), won.guard());
    return note.putPOJO("voters", copy.voters());
  }

  private Election win() {
    Election election = Election.read(znodes);
    if (election.seat().isPresent()) {
      throw new MetadataStoreException(
          "A broker or this tool is at work on another node: try again when it has ended");
    }
    return election.win(NO_BROKER, "metadata move", 0);
  }

  private void write(ObjectNode note, Election won) {
    znodes.ensure(NOTE, "");
    znodes.write(List.of(won.guard(), new Change.Update(NOTE, note.toString(), -1)));
  }

  /**
   * The cluster without nodes, features and leaders. The first complete replica that starts will
   * lead.
   */
  private static ImageDelta atRest(ClusterImage image) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty(image.clusterId()));
    image.forEachRecord(
        record -> {
          switch (record) {
            case RegisterBrokerRecord _, RegisterControllerRecord _, FeatureLevelRecord _ -> {}
            case PartitionRecord partition -> delta.replay(atRest(partition));
            default -> delta.replay(record);
          }
        });
    return delta;
  }

  /** ZooKeeper knows no eligible replicas (KIP-966); there the last ones stay in sync. */
  private static PartitionRecord atRest(PartitionRecord partition) {
    List<Integer> complete =
        Stream.of(partition.isr(), partition.eligibleLeaderReplicas(), partition.lastKnownElr())
            .filter(it -> it != null && !it.isEmpty())
            .findFirst()
            .orElse(List.of());
    return partition
        .leader(PartitionImage.NO_LEADER)
        .leaderEpoch(partition.leaderEpoch() + 1)
        .partitionEpoch(0)
        .isr(complete)
        .eligibleLeaderReplicas(null)
        .lastKnownElr(null)
        .directories(List.of());
  }
}
