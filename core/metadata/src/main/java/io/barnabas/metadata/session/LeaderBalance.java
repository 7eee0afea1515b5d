package io.barnabas.metadata.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.barnabas.config.ClusterConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersRequest.TopicPartitions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Gives leadership back to the preferred replicas from time to time, so that a broker that was away
 * gets its share again. To be used on the controller's shard.
 */
public final class LeaderBalance {
  private static final byte PREFERRED = 0;

  /** A broker that has just come back may relapse, and each leader change is a risk for clients. */
  private static final long PROBATION_MS = 120_000;

  private final Shard shard;
  private final Tasks tasks;
  private final Controller controller;
  private final int bornePercentage;
  private final long probationNs;

  /** When each broker last came back into the ISR of a partition that prefers it. */
  private final Map<Integer, Long> rejoinedNs = new HashMap<>();

  private LeaderBalance(Shard shard, Controller controller, ClusterConfig config) {
    this.shard = shard;
    this.tasks = new Tasks(shard);
    this.controller = controller;
    this.bornePercentage = config.leaderImbalancePercentage();
    this.probationNs =
        MILLISECONDS.toNanos(Math.min(PROBATION_MS, config.leaderBalanceIntervalMs() / 2));
  }

  /** Begins, if the configuration wants it; the first check is after one interval. */
  public static LeaderBalance start(Shard shard, Controller controller, ClusterConfig config) {
    LeaderBalance balance = new LeaderBalance(shard, controller, config);
    if (config.leaderBalanceIntervalMs() > 0) {
      balance.tasks.repeat(
          "preferred leader election", config.leaderBalanceIntervalMs(), balance::restore);
      controller.addListener(balance::noteRejoined);
    }
    return balance;
  }

  /** Standby controllers note this too, because a failover is a frequent cause. */
  private void noteRejoined(ClusterImage before, ClusterImage after, ImageDelta delta) {
    for (TopicDelta topic : delta.topics().changed()) {
      TopicImage was = before.topics().find(topic.id());
      TopicImage is = after.topics().find(topic.id());
      for (int number : topic.changedPartitions()) {
        PartitionImage old = was == null ? null : was.partition(number);
        if (is != null && old != null) {
          int preferred = old.replicas().getFirst();
          if (!old.isr().contains(preferred)
              && !old.replicaSet().adding().contains(preferred)
              && is.partitions().get(number).isr().contains(preferred)) {
            rejoinedNs.put(preferred, shard.clock().monotonicNs());
          }
        }
      }
    }
  }

  /** Asks each leader once, because a hand-over pauses its writes. The next round asks again. */
  private CompletionStage<?> restore() {
    rejoinedNs.values().removeIf(it -> shard.clock().monotonicNs() - it >= probationNs);
    if (!controller.isLeading() || !isUneven()) {
      return Stages.done();
    }
    List<TopicPartitions> wanted = new ArrayList<>();
    for (TopicImage topic : controller.image().topics().all()) {
      List<Integer> numbers = new ArrayList<>();
      for (int number = 0; number < topic.partitions().size(); number++) {
        if (isDue(topic.partitions().get(number))) {
          numbers.add(number);
        }
      }
      if (!numbers.isEmpty()) {
        wanted.add(new TopicPartitions().topic(topic.name()).partitions(numbers));
      }
    }
    var request =
        new ElectLeadersRequest().electionType(PREFERRED).topicPartitions(wanted).timeoutMs(0);
    return wanted.isEmpty() ? Stages.done() : controller.submit(new Command.ElectLeaders(request));
  }

  private boolean isDue(PartitionImage partition) {
    int preferred = partition.replicas().getFirst();
    return partition.leader() != preferred
        && partition.isr().contains(preferred)
        && !rejoinedNs.containsKey(preferred)
        && !controller.reports().hasSlowDisk(preferred);
  }

  /** An election costs clients a moment, so a few partitions in the wrong place are borne. */
  private boolean isUneven() {
    Map<Integer, Long> excess = new TreeMap<>();
    for (TopicImage topic : controller.image().topics().all()) {
      for (PartitionImage partition : topic.partitions()) {
        int preferred = partition.replicas().getFirst();
        long percentAway = partition.leader() == preferred ? 0 : 100;
        excess.merge(preferred, percentAway - bornePercentage, Long::sum);
      }
    }
    return excess.values().stream().anyMatch(sum -> sum > 0);
  }

  public void close() {
    tasks.close();
  }
}
