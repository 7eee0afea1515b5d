package io.barnabas.console.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.Traffic;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the messages of a whole cluster from the growth of its end offsets. Transaction markers
 * count too, and byte counts are not available. Not thread-safe.
 */
public final class OffsetGrowth {
  private static final long UNKNOWN = -1;

  private Map<TopicPartition, Long> ends = Map.of();
  private boolean knowsEnds;
  private final IdleBackoff backoff = new IdleBackoff(InstantSource.system());
  private Sample last = Sample.unknown(new BrokerTraffic(Map.of(), Traffic.NONE));

  /**
   * The message counts so far.
   *
   * @param isKnown whether a topic's count includes every message since the previous sample
   * @param isComplete whether the cluster's total includes every such message
   */
  public record Sample(BrokerTraffic traffic, Predicate<String> isKnown, boolean isComplete) {
    static Sample unknown(BrokerTraffic traffic) {
      return new Sample(traffic, _ -> false, false);
    }
  }

  /** The latest sample. If sampling failed, all its counts are marked unknown. */
  public Sample last() {
    return last;
  }

  /**
   * Whether the next sample may be skipped if no user is watching. Sampling many partitions is
   * expensive.
   */
  public boolean isIdle() {
    return !backoff.isDue();
  }

  /**
   * Takes a sample, and returns the metadata that it was based on.
   *
   * @throws ClientException if no broker responds
   */
  public ClusterView sample(Clients clients) {
    try {
      return clients.ask(this::read);
    } catch (RuntimeException e) {
      knowsEnds = false;
      backoff.onPolled(0, true);
      last = Sample.unknown(last.traffic());
      throw e;
    }
  }

  private ClusterView read(Cluster client) {
    ClusterView view = client.describeAllTopics();
    add(view, ClusterReading.offsets(client, view, OffsetSpec.LATEST));
    return view;
  }

  /**
   * Messages written while a partition's end offset was unknown are not counted, because they would
   * look like a burst.
   */
  void add(ClusterView view, Map<TopicPartition, Outcome<ListedOffset>> offsets) {
    Map<TopicPartition, Long> now = new HashMap<>();
    Map<String, Traffic> topics = new HashMap<>();
    Set<String> unknown = new HashSet<>();
    Traffic all = last.traffic().allTopics();
    boolean isComplete = knowsEnds;
    for (TopicView topic : view.allTopics()) {
      long messages = 0;
      for (PartitionView partition : topic.partitions()) {
        TopicPartition name = new TopicPartition(topic.name(), partition.index());
        long before = knowsEnds ? ends.getOrDefault(name, 0L) : UNKNOWN;
        long end =
            offsets.get(name) instanceof Outcome.Answered<ListedOffset>(ListedOffset found)
                ? found.offset()
                : UNKNOWN;
        now.put(name, end);
        if (before != UNKNOWN && end != UNKNOWN) {
          messages += Math.max(0, end - before);
        } else if (partition.hasLeader()) {
          unknown.add(topic.name());
          isComplete &= topic.internal();
        }
      }
      Traffic growth = new Traffic(messages, 0, 0, 0, 0, 0, 0);
      topics.put(
          topic.name(),
          last.traffic().topics().getOrDefault(topic.name(), Traffic.NONE).plus(growth));
      all = topic.internal() ? all : all.plus(growth);
    }
    // Always back off, or one busy partition would make every broker poll all partitions at every
    // sample.
    backoff.onPolled(now.size(), false);
    ends = now;
    knowsEnds = true;
    last =
        new Sample(
            new BrokerTraffic(topics, all),
            topic -> topics.containsKey(topic) && !unknown.contains(topic),
            isComplete);
  }
}
