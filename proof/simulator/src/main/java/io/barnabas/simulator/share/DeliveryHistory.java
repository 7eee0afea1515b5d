package io.barnabas.simulator.share;

import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the deliveries of one partition. A former leader delivers records until it learns of its
 * successor, so locks and accepts are checked only for leaders that know the latest epoch.
 */
final class DeliveryHistory {
  private static final class Offset {
    final List<Delivery> deliveries = new ArrayList<>();
    final List<Delivery> held = new ArrayList<>();
    int unrefusedAccepts;
    long confirmedNs = Long.MAX_VALUE;
  }

  private final String topic;
  private final Uuid topicId;
  private final int index;
  private final Map<Long, Offset> offsets = new TreeMap<>();
  private boolean isInitialized;

  DeliveryHistory(String topic, Uuid topicId, int index) {
    this.topic = topic;
    this.topicId = topicId;
    this.index = index;
  }

  String topic() {
    return topic;
  }

  Uuid topicId() {
    return topicId;
  }

  int index() {
    return index;
  }

  /** Whether the partition has been assigned to any member. */
  boolean isInitialized() {
    return isInitialized;
  }

  void assigned() {
    isInitialized = true;
  }

  void delivered(Delivery delivery, long nowNs) {
    Offset offset = at(delivery.offset());
    if (delivery.leaderEpoch() != Delivery.DEPOSED) {
      if (offset.confirmedNs < delivery.askedNs()) {
        throw new Violation(
            "%s@%d is delivered after its confirmed accept: %s"
                .formatted(this, delivery.offset(), delivery));
      }
      for (Delivery other : offset.deliveries) {
        if (other.leaderEpoch() == delivery.leaderEpoch()) {
          requireExclusive(offset, other, delivery, nowNs);
        }
      }
    }
    offset.deliveries.add(delivery);
    offset.held.add(delivery);
  }

  private void requireExclusive(Offset offset, Delivery one, Delivery other, long nowNs) {
    boolean overlap =
        offset.held.contains(one) && one.isSurelyLockedAt(nowNs) && other.isSurelyLockedAt(nowNs);
    if (overlap || one.count() == other.count()) {
      Violation twice =
          new Violation("%s@%d is held twice: %s and %s".formatted(this, one.offset(), one, other));
      if (one.count() == other.count()) {
        throw twice;
      }
      // Fail only if the earlier session is still alive. It may have ended and released its locks
      // without the member knowing.
      (one.count() < other.count() ? one : other).session().failIfAlive(twice);
    }
  }

  /** Called when a member sends an acknowledgement that releases its lock. */
  void letGo(Delivery delivery, boolean accepts) {
    Offset offset = at(delivery.offset());
    offset.held.remove(delivery);
    offset.unrefusedAccepts += accepts ? 1 : 0;
  }

  void acceptRefused(Delivery delivery) {
    at(delivery.offset()).unrefusedAccepts--;
  }

  void acceptConfirmed(Delivery delivery, long nowNs) {
    Offset offset = at(delivery.offset());
    offset.confirmedNs = Math.min(offset.confirmedNs, nowNs);
  }

  boolean mayBeAccepted(long offset) {
    return at(offset).unrefusedAccepts > 0;
  }

  List<Delivery> deliveries() {
    return offsets.values().stream().flatMap(it -> it.deliveries.stream()).toList();
  }

  private Offset at(long offset) {
    return offsets.computeIfAbsent(offset, _ -> new Offset());
  }

  @Override
  public String toString() {
    return topic + "-" + index;
  }
}
