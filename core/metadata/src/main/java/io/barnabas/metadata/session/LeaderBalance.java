package io.barnabas.metadata.session;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Tasks;
import io.barnabas.metadata.config.ClusterConfig;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.ElectLeadersRequest;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Gives leadership back to the preferred replicas from time to time, so that a broker that was away
 * gets its share again. To be used on the controller's shard.
 */
public final class LeaderBalance {
  private static final byte PREFERRED = 0;

  private final Tasks tasks;
  private final Controller controller;
  private final int bornePercentage;

  private LeaderBalance(Shard shard, Controller controller, ClusterConfig config) {
    this.tasks = new Tasks(shard);
    this.controller = controller;
    this.bornePercentage = config.leaderImbalancePercentage();
  }

  /** Begins, if the configuration wants it; the first look is after one interval. */
  public static LeaderBalance start(Shard shard, Controller controller, ClusterConfig config) {
    LeaderBalance balance = new LeaderBalance(shard, controller, config);
    if (config.leaderBalanceIntervalMs() > 0) {
      balance.tasks.repeat(
          "preferred leader election", config.leaderBalanceIntervalMs(), balance::restore);
    }
    return balance;
  }

  /** What can't be done now is tried again next time. */
  private CompletionStage<?> restore() {
    var all = new ElectLeadersRequest().electionType(PREFERRED).topicPartitions(null);
    return controller.isLeading() && isUneven()
        ? controller.submit(new Command.ElectLeaders(all))
        : Stages.done();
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
