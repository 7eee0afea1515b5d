package io.barnabas.zookeeper;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.zookeeper.layout.Json;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.layout.StateZnodes;
import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds one look at who is the controller. It is whoever has the ephemeral znode {@code
 * /controller}. Each one raises {@code /controller_epoch} as it begins, and checks its version in
 * every write: so one that was replaced writes nothing, whatever it believes. Blocking.
 */
record Election(Znodes znodes, Znode counter, Optional<Znode> seat) {
  private static final String SEAT = "/controller";
  private static final String COUNTER = "/controller_epoch";

  /**
   * Reads and watches both. The epoch is read first, so that it guards what is known of the seat.
   */
  static Election read(Znodes znodes) {
    Map<String, Znode> found = znodes.read(List.of(COUNTER, SEAT), _ -> true);
    Znode counter = found.get(COUNTER);
    if (counter == null) {
      znodes.ensure(COUNTER, "0");
      return read(znodes);
    }
    return new Election(znodes, counter, Optional.ofNullable(found.get(SEAT)));
  }

  int epoch() {
    try {
      return Integer.parseInt(counter.text().strip());
    } catch (NumberFormatException e) {
      throw new MetadataStoreException(
          "The znode " + COUNTER + " holds no number: correct it with bin/zookeeper-shell.sh", e);
    }
  }

  /** Fails once another epoch has begun. */
  Change.Check guard() {
    return new Change.Check(COUNTER, counter.version());
  }

  boolean isHeldBy(long session) {
    return seat.filter(it -> it.owner() == session).isPresent();
  }

  /** Whether the holder runs, or ran, on this machine and log directory. */
  boolean hasMark(String mark) {
    return seat.filter(it -> it.text().contains(mark)).isPresent();
  }

  /**
   * Begins a new epoch, where the seat is free or this session's.
   *
   * @param floor an epoch that the new one has to exceed, even if the counter was deleted
   * @throws ZnodeException.Conflict if somebody else was first
   */
  Election win(int brokerId, String mark, int floor) {
    String epoch = Integer.toString(Math.max(epoch(), floor) + 1);
    String text =
        Json.ofVersion(1)
            .put("brokerid", brokerId)
            .put("timestamp", Long.toString(System.currentTimeMillis()))
            .put(LiveBroker.MARK, mark)
            .toString();
    List<Change> changes =
        new ArrayList<>(List.of(new Change.Update(COUNTER, epoch, counter.version())));
    // The state's znodes stay current only if no controller that ignores them came between.
    znodes
        .read(StateZnodes.ROOT)
        .filter(it -> it.text().equals(counter.text()))
        .ifPresent(it -> changes.add(new Change.Update(StateZnodes.ROOT, epoch, it.version())));
    seat.ifPresent(own -> changes.add(new Change.Delete(SEAT, own.version())));
    changes.add(new Change.Create(SEAT, text, true));
    znodes.write(changes);
    return new Election(
        znodes,
        new Znode(epoch, counter.version() + 1, 0),
        Optional.of(new Znode(text, 0, znodes.sessionId())));
  }

  /** Frees the seat without waiting for the session of a holder that is known to be dead. */
  void depose() {
    znodes.write(List.of(guard(), new Change.Delete(SEAT, seat.orElseThrow().version())));
  }
}
