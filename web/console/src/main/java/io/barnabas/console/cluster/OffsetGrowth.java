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
import io.barnabas.console.figures.BrokerTraffic;
import io.barnabas.console.figures.Traffic;
import io.barnabas.environment.Internal;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the messages of a whole cluster by how its end offsets grow. Transaction markers count
 * too; bytes are not known. One thread at a time.
 */
public final class OffsetGrowth {
  private static final long UNKNOWN = -1;

  private Map<TopicPartition, Long> ends = Map.of();
  private boolean knowsEnds;
  private final IdleBackoff backoff = new IdleBackoff(InstantSource.system());
  private Sample last = Sample.unknown(new BrokerTraffic(Map.of(), Traffic.NONE));

  /**
   * What was counted so far.
   *
   * @param isKnown whether a topic's count has all that came since the sample before
   * @param isComplete whether that holds for the total
   */
  public record Sample(BrokerTraffic traffic, Predicate<String> isKnown, boolean isComplete) {
    static Sample unknown(BrokerTraffic traffic) {
      return new Sample(traffic, _ -> false, false);
    }
  }

  /** The latest sample; after a failed one, nothing is known. */
  public Sample last() {
    return last;
  }

  /** Whether the next sample can wait while nobody looks: one of many partitions is costly. */
  @Internal
  public boolean isIdle() {
    return !backoff.isDue();
  }

  /**
   * Takes a sample, and gives the metadata that it is of.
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

  /** What came while a partition was out of sight is left out: it would look like one burst. */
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
    // One busy partition must not have every broker ask for all of them at each step.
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
