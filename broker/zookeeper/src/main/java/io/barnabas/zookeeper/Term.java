package io.barnabas.zookeeper;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.NoOpRecord;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.layout.ConfigZnodes;
import io.barnabas.zookeeper.layout.Edits;
import io.barnabas.zookeeper.layout.EpochOffsets;
import io.barnabas.zookeeper.layout.Mirror;
import io.barnabas.zookeeper.session.ZnodeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Keeps the znodes and the image alike for one epoch of a controller. It writes what the controller
 * decides, and takes over what tools write. A {@link ZnodeException} ends it. Blocking.
 */
final class Term {
  private final BrokerConfig config;
  private final Election election;
  private final Mirror mirror;
  private final ClusterZnodes layout;
  private final AdminRequests requests;
  private final List<Message> untold = new ArrayList<>();
  private ClusterImage image;

  private Term(BrokerConfig config, String clusterId, Election election) {
    this.config = config;
    this.election = election;
    this.mirror = Mirror.of(election.znodes());
    this.layout = new ClusterZnodes(mirror);
    this.requests = new AdminRequests(config, mirror);
    this.image =
        layout.read(
            new ImageDelta(ClusterImage.empty(clusterId))
                .applyUpTo(EpochOffsets.first(election.epoch())));
  }

  /**
   * Loads the cluster, and finishes what earlier controllers have left undone.
   *
   * @param won an election that this session has just won
   */
  static Term begin(BrokerConfig config, String clusterId, Election won) {
    ClusterZnodes.prepare(won.znodes());
    Term term = new Term(config, clusterId, won);
    term.write(term.layout.complete(term.image));
    term.apply(new Succession(config, term.image).elections());
    term.serveRequests();
    term.untold.clear();
    return term;
  }

  int epoch() {
    return election.epoch();
  }

  /** All that is written. */
  ClusterImage image() {
    return image;
  }

  /**
   * Hands over the records that were written since the last call; they end at the image's offset.
   */
  List<Message> takeWritten() {
    List<Message> records = List.copyOf(untold);
    untold.clear();
    return records;
  }

  /**
   * Writes records that were decided on {@link #image}.
   *
   * @throws MetadataStoreException if ZooKeeper can't hold them; nothing is written then
   */
  void commit(List<Message> records) {
    if (records.stream().anyMatch(NoOpRecord.class::isInstance)) {
      // It changes no znode, and is there to fail if another controller was elected.
      election.znodes().write(List.of(election.guard()));
    }
    apply(records);
    write(requests.finishedMoves(image));
  }

  /** Takes a broker out of service whose session has ended. */
  void fence(int broker) {
    apply(new Succession(config, image).without(broker));
  }

  /**
   * Takes over what others have written.
   *
   * @param paths of the watches that have fired
   * @throws MetadataStoreException if a znode can't be read; the image stays as it is then
   */
  void onChanged(Collection<String> paths) {
    if (!mirror.refresh(
        paths.stream()
            .filter(path -> ClusterZnodes.ROOTS.stream().anyMatch(path::startsWith))
            .toList())) {
      return;
    }
    // A new topic may be seen before the watch on its configs has told of them.
    mirror.refresh(List.of(ConfigZnodes.TOPICS));
    List<Message> records = ImageDifference.records(image, layout.read(image));
    ClusterImage found = replayed(records).apply();
    write(layout.complete(found));
    advance(found, records);
    serveRequests();
  }

  private void serveRequests() {
    apply(requests.deletions(image));
    apply(requests.moves(image));
    commit(requests.elections(image));
    write(requests.served());
  }

  private void apply(List<Message> records) {
    ImageDelta delta = replayed(records);
    ClusterImage after = delta.apply();
    if (!after.features().equals(image.features()) || !after.others().isEmpty()) {
      throw new MetadataStoreException(
          "A cluster with ZooKeeper has no later features than Kafka 3.9: move it to KRaft with bin/barnabas metadata move");
    }
    write(layout.edits(image, after, delta));
    advance(after, records);
  }

  private ImageDelta replayed(List<Message> records) {
    ImageDelta delta = new ImageDelta(image);
    records.forEach(delta::replay);
    return delta;
  }

  private void advance(ClusterImage after, List<Message> records) {
    image = after;
    untold.addAll(records);
  }

  private void write(Edits edits) {
    mirror.write(edits, election.guard());
  }
}
