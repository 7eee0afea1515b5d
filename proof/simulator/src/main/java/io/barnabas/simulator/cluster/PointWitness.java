package io.barnabas.simulator.cluster;

import io.barnabas.backup.RestorePoint;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each restore point when it is written, and requires that it stays intact until it is
 * allowed to expire.
 */
final class PointWitness {
  private static final Logger LOG = LoggerFactory.getLogger(PointWitness.class);

  /**
   * The allowed error in a restore point's time. Points may follow small clock jumps, and a
   * restored cluster's virtual time starts earlier.
   */
  private static final long MAX_SKEW_MS = 300_000;

  private final SimulatedObjectStore bucket;
  private final ClusterClients clients;
  private final long windowMs;
  private final Consumer<PointContent> onPoint;
  private final NavigableMap<String, RestorePoint.Name> listed = new TreeMap<>();
  private final NavigableMap<String, PointContent> kept = new TreeMap<>();

  /** The time at which each restore point number was first written. */
  private final NavigableMap<Long, Long> arrivalsMs = new TreeMap<>();

  PointWitness(
      SimulatedObjectStore bucket,
      ClusterClients clients,
      long windowMs,
      Consumer<PointContent> onPoint) {
    this.bucket = bucket;
    this.clients = clients;
    this.windowMs = windowMs;
    this.onPoint = onPoint;
  }

  void onRequest(SimulatedObjectStore.Request kind, String key) {
    switch (kind) {
      case PUT -> RestorePoint.Name.of(key, clients.nowMs()).ifPresent(this::onArrival);
      case DELETE -> Optional.ofNullable(listed.remove(key)).ifPresent(this::onExpiry);
      case GET, LIST -> {
        return;
      }
    }
    for (PointContent point : kept.values()) {
      ByteBuffer needed = point.needed().get(key);
      if (needed != null && !bucket.content(key).equals(Optional.of(needed))) {
        throw new Violation("%s of %s, which %s needs".formatted(kind, key, point));
      }
    }
  }

  /**
   * Checks a new restore point, unless it expired in flight. That is the case if it arrives a full
   * backup window after its successor, or after its successor and a full window after its
   * predecessor.
   */
  private void onArrival(RestorePoint.Name name) {
    arrivalsMs.putIfAbsent(name.number(), name.storedMs());
    long since = name.number() - (arrivalsMs.lastKey() > name.number() ? 1 : 0);
    boolean isOverdue = arrivalsMs.tailMap(since).values().stream().anyMatch(this::isOld);
    if (listed.putIfAbsent(name.key(), name) == null && !isOverdue) {
      PointContent point = PointContent.read(bucket, name);
      LOG.info("The bucket has {}: {}", point, point.point());
      requireDated(name);
      keep(point);
      onPoint.accept(point);
    }
  }

  /**
   * Requires a time close to the true time and later than the predecessor's. If two restore points
   * have the previous number, either may be the predecessor.
   */
  private void requireDated(RestorePoint.Name name) {
    long beforeMs =
        listed.values().stream()
            .filter(it -> it.number() == name.number() - 1)
            .mapToLong(RestorePoint.Name::timeMs)
            .min()
            .orElse(0);
    if (name.timeMs() <= beforeMs || Math.abs(name.timeMs() - name.storedMs()) > MAX_SKEW_MS) {
      throw new Violation("%s is misdated: the one before is of %d".formatted(name, beforeMs));
    }
  }

  void keep(PointContent point) {
    listed.put(point.name().key(), point.name());
    kept.put(point.name().key(), point);
  }

  private void onExpiry(RestorePoint.Name name) {
    PointContent point = kept.remove(name.key());
    if (point != null
        && name.isComplete()
        && listed.tailMap(name.key()).values().stream().noneMatch(RestorePoint.Name::isComplete)) {
      throw new Violation(point + " expires, and was the last");
    }
    if (point != null
        && arrivalsMs.tailMap(name.number()).values().stream().noneMatch(this::isOld)) {
      throw new Violation(point + " expires within the window");
    }
  }

  private boolean isOld(long arrivalMs) {
    return clients.nowMs() - arrivalMs >= windowMs;
  }

  /**
   * Returns when the previous restore point was written. That precedes this point's cut, regardless
   * of the brokers' clocks.
   */
  long predecessorMs(PointContent point) {
    return arrivalsMs.getOrDefault(point.name().number() - 1, 0L);
  }

  List<PointContent> kept() {
    return List.copyOf(kept.values());
  }

  Optional<PointContent> newestComplete() {
    return kept().reversed().stream().filter(it -> it.name().isComplete()).findFirst();
  }

  /** Waits for a complete restore point taken after this call. */
  PointContent awaitComplete(Patience patience) {
    long nowMs = clients.nowMs();
    patience.poll(
        () -> newestComplete().filter(it -> predecessorMs(it) >= nowMs).isPresent(),
        () ->
            "The backup's uploads are stuck after "
                + kept().reversed().stream().findFirst().map(it -> it + " " + it.point().gaps()));
    return newestComplete().orElseThrow();
  }

  /**
   * Waits until the current restore points and packs, and all other garbage, are deleted from the
   * bucket.
   */
  void awaitExpiry(Patience patience, Predicate<String> isGarbage) {
    // An orphaned metadata copy is deleted only together with the used copy of the same number, up
    // to 30 restore points later.
    RestorePoint last = kept().getLast().point();
    String usedCopy =
        "metadata/%020d-%020d".formatted(last.name().generation(), last.metadata().number());
    Predicate<String> mustLeave =
        isGarbage
            .or(it -> it.startsWith(RestorePoint.FOLDER) || it.startsWith(Packs.FOLDER))
            .or(it -> it.startsWith("metadata/") && it.compareTo(usedCopy) < 0);
    for (String key : bucket.content().keySet().stream().filter(mustLeave).toList()) {
      patience.poll(
          () -> bucket.content(key).isEmpty() || !mustLeave.test(key),
          () -> "The bucket leaks " + key);
    }
  }
}
