package io.barnabas.broker.cluster;

import io.barnabas.environment.Clock;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Redirects clients from a former leader that rejects their requests, but whose metadata lack its
 * successor. Clients request metadata over their existing connections, so they would never learn of
 * the election. Advertising the likely successor as leader makes them connect there and learn the
 * higher leader epoch. Thread-safe.
 */
public final class LeaderRedirects {
  /** How long a referral lasts. Covers two client back-offs of up to a second each. */
  private static final long REFERRAL_NS = 3_000_000_000L;

  /**
   * The pause between referrals. If the other replicas are down, consumers must be able to find
   * this replica and read from it.
   */
  private static final long PAUSE_NS = 1_500_000_000;

  private final Clock clock;
  private final Map<TopicPartition, Referral> referrals = new ConcurrentHashMap<>();

  /**
   * A partition's current referral.
   *
   * @param round selects the advertised replica; successive rounds follow the controller's election
   *     order
   */
  private record Referral(int leaderEpoch, long sinceNs, int round) {}

  LeaderRedirects(Clock clock) {
    this.clock = clock;
  }

  void onRefusal(TopicPartition partition, int leaderEpoch) {
    long nowNs = clock.monotonicNs();
    Referral last = referrals.get(partition);
    if (last == null || last.leaderEpoch() != leaderEpoch) {
      referrals.put(partition, new Referral(leaderEpoch, nowNs, 0));
    } else if (nowNs - last.sinceNs() > REFERRAL_NS + PAUSE_NS) {
      referrals.put(partition, new Referral(leaderEpoch, nowNs, last.round() + 1));
    }
  }

  /** Removes expired referrals. */
  public void expire() {
    referrals.values().removeIf(it -> clock.monotonicNs() - it.sinceNs() > REFERRAL_NS + PAUSE_NS);
  }

  /** Returns the broker to advertise as leader, or empty if no referral is active. */
  OptionalInt successorOf(TopicImage topic, int index) {
    Referral referral =
        referrals.isEmpty() ? null : referrals.get(new TopicPartition(topic.name(), index));
    PartitionImage partition = topic.partitions().get(index);
    if (referral == null
        || referral.leaderEpoch() != partition.leaderEpoch()
        || clock.monotonicNs() - referral.sinceNs() > REFERRAL_NS) {
      return OptionalInt.empty();
    }
    List<Integer> others =
        partition.replicas().stream()
            .filter(id -> id != partition.leader() && partition.isr().contains(id))
            .toList();
    return others.isEmpty()
        ? OptionalInt.empty()
        : OptionalInt.of(others.get(referral.round() % others.size()));
  }
}
