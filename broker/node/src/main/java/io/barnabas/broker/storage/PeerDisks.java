package io.barnabas.broker.storage;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps what other brokers report of their disks. Confined to the home shard. */
final class PeerDisks {
  /** A report that is older says nothing about a stall. */
  private static final long FRESH_NS = 1_500_000_000;

  private static final long SAMPLE_PAUSE_NS = 500_000_000;

  /** The key for a broker's slowest directory, used if the metadata does not name a replica's. */
  private static final String ANY = "";

  private final Shard home;
  private final OtherBrokers others;
  private final Runnable onNews;
  private final Map<Integer, Peer> peers = new TreeMap<>();

  private static final class Peer {
    /** By directory id. Kafka reports none. */
    final Map<String, RecentSyncs> syncs = new HashMap<>();

    Set<String> calm = Set.of();
    boolean isAsked;
    boolean hasResponded;

    /** When the request for the last response was sent. */
    long askedNs;

    long sampledNs;
  }

  /**
   * @param onNews told when a peer's disk begins or ceases to be calm
   */
  PeerDisks(Shard home, OtherBrokers others, Runnable onNews) {
    this.home = home;
    this.others = others;
    this.onNews = onNews;
  }

  /** Asks a broker, unless it has yet to respond. */
  void ask(int broker) {
    Peer peer = peers.computeIfAbsent(broker, _ -> new Peer());
    if (!peer.isAsked) {
      peer.isAsked = true;
      long askedNs = home.clock().monotonicNs();
      Stages.whenDone(
          others.ask(home, broker, SyncTimes.requestAfterProbe(), DescribeLogDirsResponse.class),
          (response, _) -> {
            peer.isAsked = false;
            if (response != null) {
              note(peer, SyncTimes.in(response), askedNs);
            }
          });
    }
  }

  private void note(Peer peer, SyncTimes told, long askedNs) {
    Map<String, Long> timesMs = new HashMap<>();
    for (SyncTimes.Directory it : told.directories()) {
      timesMs.put(it.id(), it.syncMs());
      timesMs.merge(ANY, it.syncMs(), Math::max);
    }
    peer.syncs.keySet().retainAll(timesMs.keySet());
    if (!peer.hasResponded || askedNs - peer.sampledNs >= SAMPLE_PAUSE_NS) {
      peer.sampledNs = askedNs;
      timesMs.forEach((id, ms) -> peer.syncs.computeIfAbsent(id, _ -> new RecentSyncs()).add(ms));
    }
    Set<String> calm = new HashSet<>(told.calm());
    if (!calm.isEmpty() && calm.size() == told.directories().size()) {
      calm.add(ANY);
    }
    boolean isNews = !isFresh(peer) || !calm.equals(peer.calm);
    peer.calm = calm;
    peer.askedNs = askedNs;
    peer.hasResponded = true;
    if (isNews) {
      onNews.run();
    }
  }

  private boolean isFresh(Peer peer) {
    return peer.hasResponded && home.clock().monotonicNs() - peer.askedNs < FRESH_NS;
  }

  /** Whether a broker has responded lately, with or without sync times. */
  boolean responds(int broker) {
    Peer peer = peers.get(broker);
    return peer != null && isFresh(peer);
  }

  /** Null if the broker has reported none. */
  @Nullable RecentSyncs syncsOf(int broker, Uuid directory) {
    Peer peer = peers.get(broker);
    return peer == null ? null : peer.syncs.get(keyOf(peer, directory));
  }

  /** Whether a directory is known to work well at this moment. */
  boolean isCalm(int broker, Uuid directory) {
    Peer peer = peers.get(broker);
    return peer != null && isFresh(peer) && peer.calm.contains(keyOf(peer, directory));
  }

  /** Whether most of the brokers that were asked are known to work well at this moment. */
  boolean areMostCalm() {
    long calm = peers.values().stream().filter(it -> isFresh(it) && it.calm.contains(ANY)).count();
    return 2 * calm > peers.size();
  }

  private static String keyOf(Peer peer, Uuid directory) {
    return peer.syncs.containsKey(directory.toString()) ? directory.toString() : ANY;
  }

  /** The median of the brokers' last sync times. Of two, the slower. */
  OptionalLong usualMs() {
    long[] timesMs =
        peers.values().stream()
            .filter(this::isFresh)
            .flatMap(it -> Stream.ofNullable(it.syncs.get(ANY)))
            .mapToLong(RecentSyncs::lastMs)
            .sorted()
            .toArray();
    return timesMs.length == 0
        ? OptionalLong.empty()
        : OptionalLong.of(timesMs[timesMs.length / 2]);
  }

  /** Forgets all reports, and closes the connections until the next request. */
  void clear() {
    if (!peers.isEmpty()) {
      peers.clear();
      others.close();
    }
  }
}
