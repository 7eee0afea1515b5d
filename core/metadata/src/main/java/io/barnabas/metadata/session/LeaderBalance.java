package io.barnabas.metadata.session;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.ClusterConfig;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.ElectLeadersRequest;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives leadership back to the preferred replicas from time to time, so that a broker that was away
 * gets its share again. To be used on the controller's shard.
 */
public final class LeaderBalance {
  private static final byte PREFERRED = 0;

  private final Shard shard;
  private final Controller controller;
  private final long intervalMs;
  private final int bornePercentage;
  private @Nullable Timer next;
  private boolean closed;

  private LeaderBalance(Shard shard, Controller controller, ClusterConfig config) {
    this.shard = shard;
    this.controller = controller;
    this.intervalMs = config.leaderBalanceIntervalMs();
    this.bornePercentage = config.leaderImbalancePercentage();
  }

  /** Begins, if the configuration wants it; the first look is after one interval. */
  public static LeaderBalance start(Shard shard, Controller controller, ClusterConfig config) {
    LeaderBalance balance = new LeaderBalance(shard, controller, config);
    balance.lookLater();
    return balance;
  }

  private void lookLater() {
    if (!closed && intervalMs > 0) {
      next = shard.timers().schedule(intervalMs, this::restore);
    }
  }

  /** What can't be done now is tried again next time. */
  private void restore() {
    if (!isUneven()) {
      lookLater();
      return;
    }
    ElectLeadersRequest all =
        new ElectLeadersRequest().electionType(PREFERRED).topicPartitions(null);
    Stages.whenDone(controller.submit(new Command.ElectLeaders(all)), (_, _) -> lookLater());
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
    closed = true;
    if (next != null) {
      next.cancel();
    }
  }
}
